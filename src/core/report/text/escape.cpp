// SPDX-License-Identifier: Apache-2.0
#include <heapsum/report/escape.hpp>

#include <algorithm>

#include <heapsum/base/unicode.hpp>

namespace heapsum::report {

namespace {

bool is_control(char c) {
  return static_cast<unsigned char>(c) < ' ' && c != '\n' && c != '\t' && c != '\r';
}

/// Replaces what XML cannot hold. The other formats need that too, because they are converted to SVG or to a spreadsheet.
std::string printable(std::string_view text) {
  std::string result;
  while (!text.empty()) {
    const auto c = first_character(text);
    const bool is_kept =
        c && (c->bytes > 1 || !is_control(text[0])) && c->code != 0xFFFE && c->code != 0xFFFF;
    result += is_kept ? text.substr(0, c->bytes) : kReplacement;
    text.remove_prefix(c ? c->bytes : replaced_bytes(text));
  }
  return result;
}

}  // namespace

std::string dot_escaped(std::string_view text) {
  constexpr std::size_t kLongestPiece = 4000;  // Graphviz reads at most 16 384 bytes at once
  const auto is_plain = [](char c) {
    return c >= ' ' && c <= '~' && c != '"' && c != '\\' && c != '&';
  };
  if (text.size() <= kLongestPiece && std::ranges::all_of(text, is_plain)) return std::string(text);
  std::string result;
  std::size_t piece = 0;
  for (const char c : printable(text)) {
    if (result.size() - piece > kLongestPiece && static_cast<unsigned char>(c) >> 6U != 2) {
      result += "\\\n";
      piece = result.size();
    }
    switch (c) {
      case '"': result += "\\\""; break;
      case '\\': result += "\\\\"; break;
      case '&': result += "&amp;"; break;  // labels may have entities
      case '\n': result += "\\n"; break;
      case '\r':
      case '\t': result += ' '; break;
      default: result += c;
    }
  }
  return result;
}

std::string xml_escaped(std::string_view text) {
  std::string result;
  for (const char c : printable(text)) {
    switch (c) {
      case '&': result += "&amp;"; break;
      case '<': result += "&lt;"; break;
      case '>': result += "&gt;"; break;
      case '"': result += "&quot;"; break;
      case '\n': result += "&#10;"; break;
      case '\r': result += "&#13;"; break;
      case '\t': result += "&#9;"; break;
      default: result += c;
    }
  }
  return result;
}

std::string csv_cell(std::string_view text) {
  std::string cell = printable(text);
  const std::size_t first = cell.find_first_not_of(" \t\r\n");
  const bool is_formula =
      first != std::string::npos && cell != "-" && std::string_view("=+-@").contains(cell[first]);
  if (is_formula) cell.insert(0, "'");
  // Some locales separate cells by semicolons or tabs.
  if (cell.find_first_of(",;\t\"\r\n") == std::string::npos) return cell;
  std::string quoted = "\"";
  for (const char c : cell) quoted.append(c == '"' ? 2 : 1, c);
  return quoted + '"';
}

std::string markdown_escaped(std::string_view text) {
  std::string result;
  for (const char c : printable(text)) {
    if (std::string_view("\\`*_[]<>|&~$").contains(c)) result += '\\';
    result += static_cast<unsigned char>(c) < ' ' ? ' ' : c;
  }
  return result;
}

std::string latex_escaped(std::string_view text) {
  std::string result;
  for (const char c : printable(text)) {
    switch (c) {
      case '\\': result += "\\textbackslash{}"; break;
      case '~': result += "\\textasciitilde{}"; break;
      case '^': result += "\\textasciicircum{}"; break;
      case '<':
      case '>':
      case '|': result += {'$', c, '$'}; break;
      case '[':
      case '*': result += {'{', c, '}'}; break;  // the end of the line before would read them
      default:
        if (std::string_view("#$%&_{}").contains(c)) result += '\\';
        result += static_cast<unsigned char>(c) < ' ' ? ' ' : c;
    }
  }
  using Sign = std::pair<std::string_view, std::string_view>;
  for (const auto& [sign, command] : {Sign("≥", "$\\geq$"), Sign("≈", "$\\approx$")})
    for (std::size_t at = 0; (at = result.find(sign, at)) != std::string::npos;)
      result.replace(at, sign.size(), command);
  return result;
}

std::string gnuplot_string(std::string_view text) {
  std::string quoted = "'";
  for (const char c : printable(text))
    quoted.append(c == '\'' ? 2 : 1, static_cast<unsigned char>(c) < ' ' ? ' ' : c);
  return quoted + "'";
}

}  // namespace heapsum::report
