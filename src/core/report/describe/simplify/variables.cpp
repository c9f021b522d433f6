// SPDX-License-Identifier: Apache-2.0
#include "describe/simplify/variables.hpp"

#include <algorithm>
#include <cctype>
#include <vector>

namespace heapsum::report {
namespace {

const std::string* variable_at(const syntax::Program& program, syntax::ExprId at) {
  const auto* variable = std::get_if<syntax::Variable>(&program[at].node);
  return variable == nullptr ? nullptr : &variable->name;
}

const std::string* dereferenced_variable(const syntax::Program& program, const syntax::Node& node) {
  if (const auto* e = std::get_if<syntax::ReadField>(&node)) return variable_at(program, e->object);
  if (const auto* e = std::get_if<syntax::Invoke>(&node)) return variable_at(program, e->object);
  if (const auto* e = std::get_if<syntax::ReadElement>(&node))
    return variable_at(program, e->array);
  if (const auto* e = std::get_if<syntax::WriteField>(&node)) return &e->variable;
  if (const auto* e = std::get_if<syntax::WriteElement>(&node)) return &e->variable;
  return nullptr;
}

/// Returns the comparison whose value a branch has decided. A connective that ends early has a constant value, and so no test.
const syntax::Compare* decided_comparison(const syntax::Program& program,
                                          const syntax::Node& branch) {
  std::optional<syntax::ExprId> next;
  if (const auto* e = std::get_if<syntax::If>(&branch)) next = e->condition;
  if (const auto* e = std::get_if<syntax::While>(&branch)) next = e->condition;
  if (const auto* e = std::get_if<syntax::And>(&branch)) next = e->left;
  if (const auto* e = std::get_if<syntax::Or>(&branch)) next = e->left;
  const syntax::Node* node = nullptr;
  while (next) {
    node = &program[*std::exchange(next, std::nullopt)].node;
    if (const auto* e = std::get_if<syntax::Not>(node)) next = e->operand;
    if (const auto* e = std::get_if<syntax::And>(node)) next = e->right;
    if (const auto* e = std::get_if<syntax::Or>(node)) next = e->right;
  }
  return std::get_if<syntax::Compare>(node);
}

}  // namespace

[[gnu::flatten]] std::array<HeldValue, 2> held_values(const syntax::Program& program,
                                                      const guard::Terms& terms,
                                                      const semantics::Event& test) {
  using Kind = semantics::Event::Kind;
  const syntax::Node& node = program[test.where].node;
  if (test.kind == Kind::null_check) return {{{dereferenced_variable(program, node), test.left}}};
  if (const auto* e = std::get_if<syntax::Equal>(&node); e != nullptr && e->on_references)
    return {
        {{variable_at(program, e->left), test.left}, {variable_at(program, e->right), test.right}}};
  const syntax::Compare* e = decided_comparison(program, node);
  const guard::FormulaNode less = terms.node(test.added);
  if (e == nullptr || less.kind != guard::FormulaKind::less) return {};
  const bool is_in_order =
      e->op == syntax::CompareOp::less || e->op == syntax::CompareOp::greater_equal;
  return {{{variable_at(program, e->left), is_in_order ? less.left : less.right},
           {variable_at(program, e->right), is_in_order ? less.right : less.left}}};
}

bool has_many_operands(const guard::Terms& terms, guard::NumberTerm whole) {
  constexpr std::size_t kManyOperands = 4, kMostLooks = 32;
  std::vector<guard::NumberTerm> seen{whole};
  std::size_t operands = 1;
  for (std::size_t i = 0; i < std::min(seen.size(), kMostLooks) && operands < kManyOperands; ++i) {
    if (seen[i].is_literal()) continue;
    const guard::NumberNode& n = terms.node(seen[i]);
    if (!n.left.is_literal() && !n.right.is_literal()) ++operands;
    seen.insert(seen.end(), {n.left, n.right});
  }
  return operands >= kManyOperands;
}

std::string stem_of(const FrontEnd& source, const std::string& variable) {
  if (variable == "this" || source.program().temporaries.contains(variable)) return {};
  std::string stem = source.variable_name(variable);
  std::erase_if(stem, [](unsigned char c) { return std::isalpha(c) == 0; });
  return stem;
}

}  // namespace heapsum::report
