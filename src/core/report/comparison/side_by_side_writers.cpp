// SPDX-License-Identifier: Apache-2.0
// The table with the modes side by side, as text and Markdown.
#include <fmt/format.h>
#include <fmt/ostream.h>
#include <fmt/ranges.h>

#include <heapsum/report/escape.hpp>

#include <heapsum/report/text/table.hpp>
#include "side_by_side.hpp"

namespace heapsum::report {

namespace {

/// Returns the keys, and then a heading for each measure and mode.
SideBySide::Cells headings_of(const SideBySide& table, const auto& heading_of) {
  SideBySide::Cells all = table.keys;
  for (const std::string& measure : table.measures)
    for (const std::string& mode : table.modes) all.push_back(heading_of(measure, mode));
  return all;
}

SideBySide::Cells mode_headings(const SideBySide& table) {
  return headings_of(table, [](const std::string&, const std::string& mode) { return mode; });
}

/// Returns `left` for the columns of names, and `right` for those of numbers.
template <typename T>
std::vector<T> alignments(const SideBySide& table, const T& left, const T& right) {
  std::vector<T> all(table.keys.size() - 1, left);
  all.resize(table.keys.size() + table.measures.size() * table.modes.size(), right);
  return all;
}

std::string markdown_line(SideBySide::Cells cells) {
  for (std::string& cell : cells) cell = markdown_escaped(cell);
  return fmt::format("| {} |\n", fmt::join(cells, " | "));
}

}  // namespace

void write_text(Comparisons all, std::ostream& out) {
  if (all.size() == 1) return write_text(all.front(), out);
  const SideBySide table = side_by_side(all);
  SideBySide::Cells above =
      headings_of(table, [](const std::string& measure, const std::string&) { return measure; });
  std::fill_n(above.begin(), table.keys.size(), "");
  Table text(alignments(table, kLeft, kRight));
  text.add(above);
  text.add(mode_headings(table));
  for (const SideBySide::Cells& cells : table.lines) text.add(cells);
  text.write(out);
  out << '\n';
  for (const std::string& note : table.notes)
    fmt::print(out, "{}\n", fmt::join(filled(note, kLineWidth - 2), "\n  "));
}

void write_markdown(Comparisons all, std::ostream& out) {
  const SideBySide table = side_by_side(all);
  out << markdown_line(headings_of(table, [](const std::string& measure, const std::string& mode) {
    return mode + " " + measure;
  })) << markdown_line(alignments<std::string>(table, "---", "---:"));
  for (const SideBySide::Cells& cells : table.lines) out << markdown_line(cells);
  out << '\n';
  for (const std::string& note : table.notes) fmt::print(out, "- {}\n", markdown_escaped(note));
}

}  // namespace heapsum::report
