// SPDX-License-Identifier: Apache-2.0
// Files and folders that results go to. They are opened before any work is done for them, and none replaces a file of
// the user's (base/replacing.hpp).
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <heapsum/base/files.hpp>
#include <heapsum/base/replacing.hpp>
#include <heapsum/base/result.hpp>
#include <heapsum/options/options.hpp>
#include <heapsum/report/writers.hpp>

namespace heapsum::cli {

using OutputPtr = std::unique_ptr<Output>;

/// Standard output where no name is given. `inputs`: files that are read; some may be no files. Errors are ready to
/// print.
Result<OutputPtr, std::string> open_output(const std::string& file,
                                           const std::vector<std::string>& inputs,
                                           const OutputKind& kind = {});

/// -q suppresses this report.
template <typename Kind>
bool is_printed_text(const options::Report<Kind>& report) {
  return report.kind == Kind::text && report.file.empty();
}

template <typename Kind>
struct OpenReport : options::Report<Kind> {
  OutputPtr out;
};
template <typename Kind>
using OpenReports = std::vector<OpenReport<Kind>>;

/// Returns the main result of a command, and then its further reports.
template <typename Options>
auto all_reports(const Options& given) {
  auto all = given.reports;
  all.insert(all.begin(), {given.format, given.output});
  return all;
}

template <typename Options, typename Kind = decltype(Options::format)>
Result<OpenReports<Kind>, std::string> open_reports(const Options& given,
                                                    const std::vector<std::string>& inputs) {
  OpenReports<Kind> all;
  for (const options::Report<Kind>& report : all_reports(given)) {
    auto output = open_output(report.file, inputs);
    if (!output) return Failure{output.error()};
    all.push_back({report, std::move(output).value()});
  }
  return all;
}

/// Returns whether all reports were written completely. Each failure is reported.
template <typename Kind>
bool finish_all(const OpenReports<Kind>& reports) {
  bool is_whole = true;
  for (const OpenReport<Kind>& report : reports) is_whole = report.out->finish() && is_whole;
  return is_whole;
}

/// Returns the writer of a report of `run` in text, JSON or DOT.
std::unique_ptr<report::Writer> path_writer(const options::Run& options,
                                            const options::Report<options::Format>& to,
                                            std::ostream& out);

/// Returns the stream, with report::cut_short if a signal has come.
std::ostream& noting_signal(std::ostream& out);

/// Runs a step whose failure must not hide a finding. Prints its WriteFailure or the error that it returns, and then returns false.
bool try_writing(const std::function<std::string()>& write);

/// Makes the folder, or finds it. Empty: it can be written to; otherwise why not, ready to print.
std::string obstacle_to_folder(const std::string& folder);

}  // namespace heapsum::cli
