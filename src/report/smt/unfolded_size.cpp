// SPDX-License-Identifier: Apache-2.0
#include "unfolded_size.hpp"

#include <algorithm>
#include <vector>

namespace heapsum::report::smt {
namespace {

std::string_view take_word(std::string_view& text) {
  const std::string_view word = text.substr(0, text.find_first_of("() "));
  text.remove_prefix(word.size());
  return word;
}

}  // namespace

void UnfoldedSize::add(std::string_view lines) {
  constexpr std::string_view kDefinition = "(define-fun ";
  while (!lines.empty()) {
    const std::string_view line = lines.substr(0, lines.find('\n'));
    lines.remove_prefix(std::min(line.size() + 1, lines.size()));
    if (line.starts_with(kDefinition)) add_definition(line.substr(kDefinition.size()));
  }
}

UnfoldedSize::Size UnfoldedSize::applied(std::string_view name, Size operands) const {
  // These are the parameters of all our functions. With a sort as its operand, one is being declared.
  if (name == "r" || name == "i") return {0, operands.nodes == 0 ? 1.0 : 0.0};
  const auto known = defined_.find(name);
  if (known == defined_.end()) return {operands.nodes + 1, operands.arguments};
  const Size body = known->second;
  return {body.nodes + body.arguments * operands.nodes, body.arguments * operands.arguments};
}

void UnfoldedSize::add_definition(std::string_view line) {
  struct Open {
    std::string_view head;
    Size operands{};
  };
  const std::string_view name = take_word(line);
  std::vector<Open> open(1);
  while (!line.empty()) {
    const char first = line.front();
    line.remove_prefix(first == '(' || first == ')' || first == ' ' ? 1 : 0);
    if (first == ' ') continue;
    if (first != ')') open.push_back({take_word(line)});
    if (first == '(' || open.size() == 1) continue;
    const Size done = applied(open.back().head, open.back().operands);
    open.pop_back();
    open.back().operands.nodes += done.nodes;
    open.back().operands.arguments += done.arguments;
  }
  const Size all = open.front().operands;
  defined_.emplace(name, all);
  total_ += all.nodes + all.arguments;
}

}  // namespace heapsum::report::smt
