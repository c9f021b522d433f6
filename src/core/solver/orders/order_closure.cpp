// SPDX-License-Identifier: Apache-2.0
#include "orders/order_closure.hpp"

namespace heapsum::solver {
namespace {

bool compares_integers(const guard::FormulaNode& n) {
  return (n.kind == guard::FormulaKind::less || n.kind == guard::FormulaKind::equal) &&
         !n.left.is_float();
}

}  // namespace

void OrderClosure::undo(Mark to) {
  for (; trail_.size() > to.trail; trail_.pop_back()) *trail_.back().first = trail_.back().second;
  if (to.nodes == size_) return;
  size_ = to.nodes;
  symbols_ &= only(size_) - 1;
  literals_ &= only(size_) - 1;
}

std::optional<OrderClosure::Sides> OrderClosure::add(guard::Formula conjunct) {
  const guard::FormulaNode n = terms_.node(conjunct);
  if (!compares_integers(n)) return std::nullopt;
  const std::optional<Node> left = find(n.left), right = find(n.right);
  if (size_ + (left ? 0 : 1) + (right ? 0 : 1) > kMostNodes) return std::nullopt;
  const Node a = left ? *left : add_node(n.left), b = right ? *right : add_node(n.right);
  if (const Set all = related(a) | related(b); all != related(a))
    add_members(all, &Row::related, all);
  const bool is_less = n.kind == guard::FormulaKind::less, is_negated = conjunct.negated();
  if (is_less != is_negated) add_members(only(a), &Row::differs, only(b));  // a < b, a ≠ b
  if (!is_negated) add_edge(a, b);                                          // a < b, a = b
  if (is_less == is_negated) add_edge(b, a);                                // a ≥ b, a = b
  return Sides{a, b};
}

bool OrderClosure::has_symbols_of(guard::Formula f) const {
  const guard::FormulaNode n = terms_.node(f);
  if (!compares_integers(n)) return false;
  const std::optional<Node> left = find(n.left), right = find(n.right);
  return left && right && are_symbols({*left, *right});
}

std::optional<OrderClosure::Node> OrderClosure::find(guard::NumberTerm t) const {
  if (t.is_literal()) {
    for (Set rest = literals_; rest != 0; rest &= rest - 1)
      if (terms_of_[first(rest)] == t) return first(rest);
    return std::nullopt;
  }
  if (t.node() >= nodes_.size()) return std::nullopt;
  const Node n = nodes_[t.node()];
  return n < size_ && terms_of_[n] == t ? std::optional(n) : std::nullopt;
}

/// The order of the literals is known without a conjunct. It does not make them related, since no model moves them.
OrderClosure::Node OrderClosure::add_node(guard::NumberTerm t) {
  const auto n = static_cast<Node>(size_++);
  terms_of_[n] = t;
  rows_[n] = {.up = only(n), .down = only(n), .related = only(n)};
  if (!t.is_literal()) {
    if (t.node() >= nodes_.size()) nodes_.resize(terms_.number_count());
    nodes_[t.node()] = n;
    if (terms_.node(t).kind == guard::NumberKind::symbol) symbols_ |= only(n);
    return n;
  }
  for (Set rest = literals_; rest != 0; rest &= rest - 1) {
    const Node other = first(rest);
    if (terms_of_[other].width() != t.width()) continue;
    rows_[n].differs |= only(other);
    terms_of_[other].value() < t.value() ? add_edge(other, n) : add_edge(n, other);
  }
  literals_ |= only(n);
  return n;
}

void OrderClosure::add_edge(Node low, Node high) {
  // A node that is below `high` already is below all that is above it, and the other way round.
  const Set down = rows_[low].down, up = rows_[high].up;
  const Set newly_below = down & ~rows_[high].down, newly_above = up & ~rows_[low].up;
  add_members(newly_below, &Row::up, up);
  add_members(newly_above, &Row::down, down);
}

void OrderClosure::add_members(Set rows, Set Row::*column, Set members) {
  for (; rows != 0; rows &= rows - 1) {
    Set& set = rows_[first(rows)].*column;
    if ((members & ~set) == 0) continue;
    trail_.emplace_back(&set, set);
    set |= members;
  }
}

}  // namespace heapsum::solver
