// SPDX-License-Identifier: Apache-2.0
// The truth of a comparison, row by row: the row selects one case of each operand, and its constraint may have the result.
#include "table/truths.hpp"

#include <algorithm>

namespace heapsum::solver::table {

using guard::Formula;
using guard::NumberKind;
using guard::NumberTerm;

bool Truths::try_comparison(std::uint32_t node, const guard::FormulaNode& n) {
  std::fill(value_.begin() + rows_.first_word(), value_.end(), Bits{});
  if (!find_conditions(n)) return store(node, Entry::Kind::large_term), true;
  if (std::ranges::count_if(conditions_, [&](Formula f) { return !is_ready(f); }) > 0) return false;
  rows_.for_each([](std::uint32_t) { return ~Word{0}; },
                 [&](Row row) {
                   const Obstacle in_row = resolve(n, row);
                   if (in_row.kind != Obstacle::Kind::comparison) return;
                   if (const auto holds = constraints_.value(rows_.constraint(row), in_row.formula))
                     value_[row / kWordBits].*(*holds ? &Bits::holds : &Bits::fails) |= bit_of(row);
                 });
  store(node);
  return true;
}

/// Lists the conditions of all cases in the operands. Returns false if these are too large to resolve by recursion.
bool Truths::find_conditions(const guard::FormulaNode& n) {
  constexpr std::size_t kMostNodes = 2000;
  visits_.resize(terms_.number_count());
  conditions_.clear();
  operands_ = {n.left, n.right};
  ++walk_;
  for (std::size_t nodes = 0; !operands_.empty(); ++steps_) {
    const NumberTerm t = operands_.back();
    operands_.pop_back();
    if (t.is_literal() || std::exchange(visits_[t.node()].walk, walk_) == walk_) continue;
    if (++nodes > kMostNodes) return false;
    const guard::NumberNode& node = terms_.node(t);
    if (node.kind == NumberKind::if_then_else) conditions_.push_back(node.condition);
    operands_.insert(operands_.end(), {node.left, node.right});
  }
  return true;
}

/// Returns the comparison without cases, or else a condition that is open in the row.
Obstacle Truths::resolve(const guard::FormulaNode& comparison, Row row) {
  constexpr std::uint64_t kStepsOfComparison = 50;
  steps_ += kStepsOfComparison;
  ++walk_;
  const Resolved left = resolve(comparison.left, row), right = resolve(comparison.right, row);
  for (const Resolved* side : {&left, &right})
    if (const auto* open = std::get_if<Formula>(side)) return {Obstacle::Kind::atom, *open};
  const NumberTerm a = std::get<NumberTerm>(left), b = std::get<NumberTerm>(right);
  guard::Terms& plain = constraints_.terms();
  if (comparison.kind == guard::FormulaKind::less)
    return {Obstacle::Kind::comparison, plain.less(a, b)};
  const bool is_equal = comparison.kind == guard::FormulaKind::equal;
  return {Obstacle::Kind::comparison, is_equal ? plain.equal(a, b) : plain.same(a, b)};
}

Truths::Resolved Truths::resolve(NumberTerm t, Row row) {
  for (; !t.is_literal() && terms_.node(t).kind == NumberKind::if_then_else; ++steps_) {
    const guard::NumberNode& n = terms_.node(t);
    const Truth condition = truth(n.condition);
    if (condition.is_open(row)) return n.condition;
    t = condition.holds(row) ? n.left : n.right;
  }
  if (t.is_literal()) return t;
  const guard::NumberNode& n = terms_.node(t);
  Visit& visit = visits_[t.node()];
  if (visit.walk == walk_ || (n.kind == NumberKind::symbol && !visit.resolved.is_literal()))
    return visit.resolved;
  const Resolved resolved = resolve_operation(n, row);
  if (const auto* term = std::get_if<NumberTerm>(&resolved)) visit = {walk_, *term};
  return resolved;
}

Truths::Resolved Truths::resolve_operation(const guard::NumberNode& n, Row row) {
  constexpr std::uint64_t kStepsOfOperation = 30;
  steps_ += kStepsOfOperation;
  guard::Terms& plain = constraints_.terms();
  if (n.kind == NumberKind::symbol)
    return plain.symbol(guard::NumberSymbol(std::size_t{n.symbol}), n.type);
  const Resolved left = resolve(n.left, row);
  const auto* a = std::get_if<NumberTerm>(&left);
  if (a == nullptr) return left;
  if (n.kind == NumberKind::convert) return plain.convert(*a, n.type);
  if (operation(n.kind).form != guard::NumberForm::binary) return plain.apply(n.kind, *a);
  const Resolved right = resolve(n.right, row);
  const auto* b = std::get_if<NumberTerm>(&right);
  return b == nullptr ? right : plain.apply(n.kind, *a, *b);
}

}  // namespace heapsum::solver::table
