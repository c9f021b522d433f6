// SPDX-License-Identifier: Apache-2.0
// What the pictures for graphviz share: text in quotes, and the line that says what they do not show.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace heapsum::report {

/// Text for a label, quoted: lines of at most `width` columns, each followed by `end`: \l moves it to the left, \n centres it.
std::string dot_lines(std::string_view text, std::size_t width, std::string_view end = "\\l");
/// The label of a picture that lacks something, with the reasons; the last statement of its graph.
std::string dot_note(const std::vector<std::string>& reasons);

}  // namespace heapsum::report
