// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <array>

#include "outline.hpp"

#include <utility>

namespace heapsum::jml {

namespace {

constexpr auto kPrimitives = std::to_array<std::string_view>(
    {"boolean", "byte", "short", "char", "int", "long", "float", "double", "void"});

}  // namespace

bool Variable::is_reference() const {
  return std::ranges::find(kPrimitives, type) == kPrimitives.end();
}

std::string MethodOutline::parameter_list() const {
  std::string list;
  for (const Variable& p : parameters) list += (list.empty() ? "" : ", ") + p.type + " " + p.name;
  return list;
}

std::string MethodOutline::argument_list() const {
  std::string list;
  for (const Variable& p : parameters) list += (list.empty() ? "" : ", ") + p.name;
  return list;
}

std::string arguments_of(const std::string& parameters) {
  if (parameters.empty()) return {};
  std::string list, word;
  std::size_t depth = 0;
  bool is_name = true;
  for (const char c : parameters) {
    if (c == '<' && depth++ == 0) continue;
    if (c == '>') --depth;
    if ((c == ',' && depth == 1) || depth == 0) {
      list += (list.empty() ? "" : ", ") + std::exchange(word, {});
      is_name = true;
    } else if (c == ' ') {
      is_name = is_name && word.empty();
    } else if (is_name && depth == 1) {
      word += c;
    }
  }
  return "<" + list + ">";
}

}  // namespace heapsum::jml
