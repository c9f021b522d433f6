// SPDX-License-Identifier: Apache-2.0
#include <heapsum/report/statements.hpp>

#include <utility>

#include <heapsum/report/json/json_parts.hpp>
#include <heapsum/report/text/text_layout.hpp>

namespace heapsum::report {

Statement signed_item(char sign, std::string text) {
  return {std::move(text), {' ', ' ', sign, ' '}, 4};
}

void write_statements(const Statements& all, std::ostream& out) {
  for (const auto& [text, margin, hanging] : all) {
    std::string start = margin;
    for (const std::string& line :
         hanging == 0 ? std::vector{text} : wrapped(text, kLineWidth - hanging))
      out << std::exchange(start, std::string(hanging, ' ')) << line << '\n';
  }
}

std::string json_of_statements(const Statements& all) {
  nlohmann::json list = nlohmann::json::array();
  for (const Statement& one : all) list.push_back({{"margin", one.margin}, {"text", one.text}});
  return text_of(list);
}

}  // namespace heapsum::report
