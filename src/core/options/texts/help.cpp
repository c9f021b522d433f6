// SPDX-License-Identifier: Apache-2.0
#include "help.hpp"

#include <algorithm>
#include <span>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/base/lines.hpp>

#include "usual.hpp"

namespace heapsum::options {

namespace {

constexpr std::size_t kSecondColumn = 30, kCommandColumn = 16, kWidestExample = 60;
constexpr std::size_t kWidestUsualHeading = 40, kUsualExamples = 2;
constexpr std::string_view kBreak = " \\\n      ";  // in a command that is too long for a line

/// The meaning beside the heading, or below one that is too long for that.
std::string row(const std::string& heading, const std::string& meaning, std::size_t column) {
  std::string text = "  " + heading;
  const std::string margin(column, ' ');
  bool is_beside = columns(text) + 2 <= column;
  for (std::size_t begin = 0; begin <= meaning.size();) {
    const std::size_t end = std::min(meaning.find('\n', begin), meaning.size());
    for (const std::string& line :
         filled(std::string_view(meaning).substr(begin, end - begin), kLineWidth - column)) {
      text = is_beside ? padded(text, column) + line : text + "\n" + margin + line;
      is_beside = false;
    }
    begin = end + 1;
  }
  return text + "\n";
}

std::string paragraph(const std::string& text) {
  std::string lines;
  for (const std::string& line : filled(text, kLineWidth)) lines += line + "\n";
  return lines;
}

std::string rows(const std::string& title, const std::vector<Flag>& flags,
                 std::size_t column = kSecondColumn) {
  std::string text = fmt::format("\n{}:\n", title);
  for (const Flag& flag : flags) text += row(flag.heading(), flag.meaning, column);
  return text;
}

/// As it may be typed: on several lines where one is too short.
std::string command_lines(const std::string& line) {
  if (columns(line) + 2 <= kLineWidth) return line;
  return fmt::format("{}", fmt::join(filled(line, kLineWidth - kBreak.size()), kBreak));
}

std::string examples(const std::vector<Example>& all) {
  std::size_t widest = 0;
  for (const Example& e : all)
    if (!e.meaning.empty()) widest = std::max(widest, columns(e.line));
  const std::size_t column = std::min(widest, kWidestExample) + 4;
  std::string text = "\nExamples:\n";
  for (const Example& e : all) text += row(command_lines(e.line), e.meaning, column);
  return text;
}

std::string opening(const Page& page) {
  return paragraph(page.meaning) + fmt::format("Usage: {} {}\n", page.name, page.usage());
}

/// The commands of the first section get a row each, and the others only their names.
std::string main_commands(const std::vector<Page>& commands) {
  const std::string& first = commands.front().section;
  std::string text = fmt::format("\n{}:\n", first);
  std::vector<std::string> others;
  for (const Page& command : commands) {
    if (command.section == first)
      text += row(command.command(), command.meaning, kCommandColumn);
    else
      others.push_back(command.command());
  }
  if (others.empty()) return text;
  return text + "\n" + paragraph(fmt::format("Further commands: {}", fmt::join(others, ", ")));
}

std::string usual_options(const std::vector<Flag>& flags) {
  if (flags.empty()) return {};
  std::size_t widest = 0;
  for (const Flag& flag : flags)
    if (const std::size_t width = columns(flag.heading()); width <= kWidestUsualHeading)
      widest = std::max(widest, width);
  return rows("Usual options", flags, widest + 4);
}

}  // namespace

std::string short_help(const Page& page) {
  if (!page.commands.empty())
    return opening(page) + main_commands(page.commands) +
           "\nheapsum COMMAND -h shows a command's usual options, and heapsum --help describes "
           "every command.\n";
  std::vector<Example> first = page.examples;
  first.resize(std::min(first.size(), kUsualExamples));
  return opening(page) + usual_options(usual_flags(page)) + examples(first) +
         fmt::format("\n{} --help shows all options and the exit codes.\n", page.name);
}

std::string help(const Page& page) {
  std::string text = opening(page);
  if (!page.arguments.empty()) text += rows("Arguments", page.arguments);
  std::string section;
  for (const Page& command : page.commands) {
    if (command.section != section) text += fmt::format("\n{}:\n", command.section);
    section = command.section;
    text += row(command.command(), command.meaning, kCommandColumn);
  }
  // The usual options and the examples come first, so that most readers can stop there.
  const Group& first = page.groups.front();
  text += rows(page.groups.size() > 1 ? "Usual options" : first.title, first.flags);
  if (!page.examples.empty()) text += examples(page.examples);
  for (const Group& group : std::span(page.groups).subspan(1))
    text += rows(group.title, group.flags);
  for (const std::string& note : page.notes) text += "\n" + paragraph(note);
  if (!page.exit_codes.empty()) text += "\n" + paragraph("Exit codes: " + page.exit_codes);
  return text;
}

}  // namespace heapsum::options
