// SPDX-License-Identifier: Apache-2.0
// Escaping functions, one for each format, so that users' names and strings stay text. JSON's is in json/json_line.hpp.
//
// Each function accepts any bytes. Malformed UTF-8, and characters that XML cannot hold, become U+FFFD.
#pragma once

#include <string>
#include <string_view>

namespace heapsum::report {

/// Returns the content of a quoted Graphviz label.
std::string dot_escaped(std::string_view text);
/// Returns the content of an element or of a quoted attribute in XML, SVG and HTML.
std::string xml_escaped(std::string_view text);
/// Returns a cell [RFC 4180]. One that a spreadsheet would evaluate gets a leading apostrophe.
std::string csv_cell(std::string_view text);
/// These two return the content of a table cell, on one line.
std::string markdown_escaped(std::string_view text);
std::string latex_escaped(std::string_view text);
/// Returns a gnuplot string on one line, with its quotes.
std::string gnuplot_string(std::string_view text);

}  // namespace heapsum::report
