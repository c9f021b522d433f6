// SPDX-License-Identifier: Apache-2.0
#include <heapsum/cli/supervisor/last_reports.hpp>

#include <filesystem>
#include <system_error>

#include <sys/stat.h>

#include <fmt/format.h>

#include <heapsum/report/cut_short.hpp>

#include <heapsum/cli/exit_codes.hpp>
#include <heapsum/cli/interrupt.hpp>
#include <heapsum/cli/outputs.hpp>

namespace heapsum::cli {

namespace {

/// A stream cannot take back what it has got. The reader of a named pipe has seen its end, and opening it again would block.
bool can_be_written_again(const std::string& file, const AbruptEnd& end) {
  namespace fs = std::filesystem;
  if (file.empty()) return !end.was_writing;
  std::error_code missing;
  if (fs::is_fifo(fs::canonical(file, missing), missing)) return false;
  return !end.was_writing || !fs::is_other(file, missing);
}

bool write_last(const LastReports::One& report) {
  const auto output = open_output(report.file, {});
  if (!output) return complain(output.error(), 0) != 0;
  report.write(output.value()->stream() << heapsum::report::cut_short);
  return output.value()->finish();
}

void say_what_happened(const AbruptEnd& end, const LastReports& last) {
  complain(fmt::format("heapsum: error: {}, {}\n  {}\n", end.reason,
                       last.reports.empty() ? "and there is no result"
                                            : "so the reports have only what was found until then",
                       end.fault == Fault::bug
                           ? "this is a bug in heapsum; please report this"
                           : "hint: use smaller bounds, a smaller program or a higher limit"),
           0);
}

}  // namespace

EarlierFiles::EarlierFiles(const std::vector<std::string>& files) {
  for (const std::string& file : files)
    if (const auto stamp = stamp_of(file)) stamps_.emplace(file, *stamp);
}

/// An empty file is not a report: the shell has just created it, for a name such as /dev/stdout.
std::optional<EarlierFiles::Stamp> EarlierFiles::stamp_of(const std::string& file) {
  struct stat status {};
  if (stat(file.c_str(), &status) != 0 || !S_ISREG(status.st_mode) || status.st_size == 0)
    return {};
  return Stamp(status.st_ino, status.st_mtim.tv_sec, status.st_mtim.tv_nsec);
}

std::vector<std::string> EarlierFiles::remaining() const {
  std::vector<std::string> all;
  for (const auto& [file, stamp] : stamps_)
    if (stamp_of(file) == stamp) all.push_back(file);
  return all;
}

int concluded_abruptly(const AbruptEnd& end, const LastReports& last, const EarlierFiles& earlier) {
  say_what_happened(end, last);
  bool are_written = true;
  for (const LastReports::One& report : last.reports)
    are_written &= can_be_written_again(report.file, end) && write_last(report);
  for (const std::string& file : earlier.remaining()) {
    complain(fmt::format("heapsum: error: {} is not replaced, and is from an earlier run\n", file),
             kUsage);
    are_written = false;
  }
  if (interrupting_signal() != 0) return kSignal + interrupting_signal();
  if (last.fails_build) return kFound;
  if (end.fault == Fault::bug) return kOurBug;
  return are_written ? kInconclusive : kUsage;
}

}  // namespace heapsum::cli
