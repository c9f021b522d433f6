// SPDX-License-Identifier: Apache-2.0
#include "outputs.hpp"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <system_error>

#include <unistd.h>

#include <heapsum/base/read_files.hpp>

#include "exit_codes.hpp"

namespace heapsum::cli {

namespace {

namespace fs = std::filesystem;

std::string cannot_write(const std::string& file, const std::string& why) {
  return WriteFailure(file, why).what();
}

}  // namespace

Result<OutputPtr, std::string> open_output(const std::string& file,
                                           const std::vector<std::string>& inputs) {
  std::ranges::for_each(inputs, note_read);
  auto output = std::make_unique<Output>(file);
  if (const std::string why = output->failure(); !why.empty())
    return Failure{cannot_write(file, why)};
  return output;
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
