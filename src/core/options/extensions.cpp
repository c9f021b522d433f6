// SPDX-License-Identifier: Apache-2.0
#include <heapsum/options/extensions.hpp>

#include <algorithm>
#include <array>
#include <string_view>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <CLI/CLI.hpp>

#include <heapsum/base/text_file.hpp>

#include <heapsum/options/mistakes.hpp>

namespace heapsum::options {

namespace {

struct Extension {
  std::string_view suffix, format;
};

/// No --format writes PDF or PNG, but users who want a picture try those names.
constexpr auto kExtensions = std::to_array<Extension>({{".csv", "csv"},
                                                       {".dot", "dot"},
                                                       {".gv", "dot"},
                                                       {".htm", "html"},
                                                       {".html", "html"},
                                                       {".json", "json"},
                                                       {".jsonl", "json"},
                                                       {".latex", "latex"},
                                                       {".markdown", "markdown"},
                                                       {".md", "markdown"},
                                                       {".pdf", "pdf"},
                                                       {".png", "png"},
                                                       {".sarif", "sarif"},
                                                       {".smt2", "smt2"},
                                                       {".svg", "svg"},
                                                       {".tex", "latex"},
                                                       {".txt", "text"},
                                                       {".xml", "junit-xml"}});

bool is_format_chosen(const CLI::App& command) {
  const CLI::Option* reports = command.get_option_no_throw("--report");
  const auto has_no_file = [](const std::string& report) { return !report.contains('='); };
  return command.count("--format") > 0 ||
         (reports != nullptr && std::ranges::any_of(reports->results(), has_no_file));
}

}  // namespace

void check_extension(const CLI::App& command, const std::string& file,
                     const std::vector<std::string>& formats, DefaultFormat usual) {
  const bool is_text = usual == DefaultFormat::text;
  const auto* named = std::ranges::find_if(
      kExtensions, [&](const Extension& e) { return has_extension(file, e.suffix); });
  if (named == kExtensions.end() || named->format == (is_text ? "text" : "html") ||
      is_format_chosen(command))
    return;
  const std::string remedy = std::ranges::count(formats, named->format) > 0
                                 ? fmt::format("add --format {} for that format", named->format)
                                 : fmt::format("{} has no --format {}, only {}", command.get_name(),
                                               named->format, fmt::join(formats, ", "));
  warn("--output", fmt::format("{} gets {}; {}", file, is_text ? "plain text" : "HTML", remedy));
}

}  // namespace heapsum::options
