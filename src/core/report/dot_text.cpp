// SPDX-License-Identifier: Apache-2.0
#include <heapsum/report/dot_text.hpp>

#include <fmt/format.h>

#include <heapsum/report/escape.hpp>

#include <heapsum/report/text/text_layout.hpp>

namespace heapsum::report {

namespace {
constexpr std::size_t kNoteWidth = 76;
}  // namespace

std::string dot_lines(std::string_view text, std::size_t width, std::string_view end) {
  std::string all;
  const auto add = [&](std::string_view line) { all.append(dot_escaped(line)).append(end); };
  wrap(text, width, std::cref(add));
  return all;
}

std::string dot_note(const std::vector<std::string>& reasons) {
  std::string text = "INCOMPLETE: not everything is in this picture\\l";
  for (const std::string& reason : reasons) text += dot_lines("- " + reason, kNoteWidth);
  return fmt::format("graph [label=\"{}\", labelloc=\"t\"];\n", text);
}

}  // namespace heapsum::report
