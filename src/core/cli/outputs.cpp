// SPDX-License-Identifier: Apache-2.0
#include <heapsum/cli/outputs.hpp>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <system_error>

#include <unistd.h>

#include <heapsum/base/read_files.hpp>
#include <heapsum/report/cut_short.hpp>

#include <heapsum/cli/colours.hpp>
#include <heapsum/cli/exit_codes.hpp>
#include <heapsum/cli/interrupt.hpp>

namespace heapsum::cli {

namespace {

namespace fs = std::filesystem;

std::string cannot_write(const std::string& file, const std::string& why) {
  return WriteFailure(file, why).what();
}

}  // namespace

Result<OutputPtr, std::string> open_output(const std::string& file,
                                           const std::vector<std::string>& inputs,
                                           const OutputKind& kind) {
  std::ranges::for_each(inputs, note_read);
  if (const std::string why = obstacle_to_replacing(file, kind); !why.empty())
    return Failure{cannot_write(file, why)};
  auto output = std::make_unique<Output>(file);
  if (const std::string why = output->failure(); !why.empty())
    return Failure{cannot_write(file, why)};
  return output;
}

std::unique_ptr<report::Writer> path_writer(const options::Run& options,
                                            const options::Report<options::Format>& to,
                                            std::ostream& out) {
  if (to.kind == options::Format::json)
    return options.is_brief ? report::make_brief_json_writer(out) : report::make_json_writer(out);
  if (to.kind == options::Format::dot) return report::make_dot_writer(out);
  const report::TextStyle style{.color = in_color(options.color, to.file),
                                .show_stats = options.stats,
                                .verbose = options.verbose};
  const bool has_json = std::ranges::contains(all_reports(options), options::Format::json,
                                              &options::Report<options::Format>::kind);
  return options.is_brief && !has_json ? report::make_brief_text_writer(style, out)
                                       : report::make_text_writer(style, out);
}

std::ostream& noting_signal(std::ostream& out) {
  return interrupting_signal() != 0 ? report::cut_short(out) : out;
}

bool try_writing(const std::function<std::string()>& write) {
  std::string wrong;
  try {
    wrong = write();
  } catch (const WriteFailure& failure) {
    wrong = failure.what();
  }
  if (!wrong.empty()) complain(wrong, kUsage);
  return wrong.empty();
}

std::string obstacle_to_folder(const std::string& folder) {
  std::error_code failed;
  fs::create_directories(folder, failed);
  if (failed) return cannot_write(folder, failed.message());
  return access(folder.c_str(), W_OK) == 0 ? "" : cannot_write(folder, std::strerror(errno));
}

}  // namespace heapsum::cli
