// SPDX-License-Identifier: Apache-2.0
// --format, -o and --report, which mean the same in each command that has several formats. --format KIND and --report KIND choose
// the format of the main result, which goes to standard output or to -o. --report KIND=FILE writes a further copy.
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <ranges>
#include <string>
#include <vector>

#include <heapsum/options/common.hpp>
#include <heapsum/options/extensions.hpp>

namespace heapsum::options {

inline constexpr const char* kPrintsNoText =
    "Print no text to standard output; the exit code, other formats and files remain";

/// Parses KIND or KIND=FILE.
template <typename Kind>
Report<Kind> read_report(const std::string& given, const std::map<std::string, Kind>& kinds) {
  const std::size_t equals = given.find('=');
  const auto at = kinds.find(given.substr(0, equals));
  if (at == kinds.end() || equals == given.size() - 1)
    throw CLI::ValidationError(
        fmt::format("--report: '{}' is not KIND or KIND=FILE, where KIND is one of {}", given,
                    words_of(kinds, ", ")));
  return {at->second, equals == std::string::npos ? "" : given.substr(equals + 1)};
}

/// Takes the reports without a file out of the list, and returns the format that they and --format agree on.
template <typename Kind>
std::optional<Kind> take_main_format(std::vector<Report<Kind>>& reports,
                                     std::optional<Kind> format) {
  for (const Report<Kind>& report : reports) {
    if (!report.file.empty()) continue;
    if (format && *format != report.kind)
      throw CLI::ValidationError(
          "--report: only one format can go to standard output or to -o\n  hint: --report "
          "KIND=FILE writes another");
    format = report.kind;
  }
  std::erase_if(reports, [](const Report<Kind>& report) { return report.file.empty(); });
  return format;
}

/// Adds --report alone. `take` gets all its values.
template <typename Kind, typename Take>
void add_report(CLI::App& command, const std::map<std::string, Kind>& kinds, Take take,
                const std::string& usual = "text") {
  command
      .add_option_function<std::vector<std::string>>(
          "--report",
          [&kinds, take](const std::vector<std::string>& words) {
            std::vector<Report<Kind>> reports;
            reports.reserve(words.size());
            for (const std::string& word : words) reports.push_back(read_report(word, kinds));
            take(std::move(reports));
          },
          fmt::format("With =FILE, also write the result to FILE in this format; may be repeated. "
                      "Without, the same as --format (default {})",
                      usual))
      ->type_name(words_of(kinds, "|") + "[=FILE]")
      ->allow_extra_args(false);
}

/// Warns if the name after -o has the extension of a format that no option has chosen. The command must have --format.
template <typename Kind>
void watch_extension(CLI::App& command, const std::map<std::string, Kind>& kinds,
                     DefaultFormat usual = DefaultFormat::text) {
  command.get_option("--output")->each([&command, &kinds, usual](const std::string& file) {
    const auto words = std::views::keys(kinds);
    check_extension(command, file, std::vector<std::string>(words.begin(), words.end()), usual);
  });
}

/// Adds all three options, for the members `format`, `output` and `reports`.
template <typename Options, typename Kind>
void add_reports(CLI::App& command, Options& into, const std::map<std::string, Kind>& kinds,
                 const std::string& notes = {}) {
  const CLI::Option* format =
      add_choice(command, "--format", into.format, kinds,
                 ("Write the result in this format (default text)" + notes).c_str());
  add_output(command, into.output);
  // The parser calls back in the order in which options were added.
  add_report(command, kinds, [&into, format](std::vector<Report<Kind>> reports) {
    const auto given = format->empty() ? std::optional<Kind>() : std::optional(into.format);
    into.format = take_main_format(reports, given).value_or(into.format);
    into.reports = std::move(reports);
  });
  watch_extension(command, kinds);
}

/// The main result or a further copy has this format.
template <typename Options, typename Kind>
bool is_written_as(const Options& options, Kind kind) {
  return options.format == kind ||
         std::ranges::count(options.reports, kind, &Report<Kind>::kind) > 0;
}

}  // namespace heapsum::options
