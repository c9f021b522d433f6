// SPDX-License-Identifier: Apache-2.0
// Bottom-up over the graph, each node once.
#include "sat/arithmetic.hpp"

namespace heapsum::solver {

std::optional<SumWithKnown> sum_with_known(const guard::Terms& terms, guard::NumberTerm t) {
  if (t.is_literal() || t.width() != guard::NumberType::int32) return std::nullopt;
  const guard::NumberNode& n = terms.node(t);
  if (n.kind == guard::NumberKind::add && n.left.is_literal())
    return SumWithKnown{n.right, n.left.value()};
  if (n.kind == guard::NumberKind::subtract && n.right.is_literal())
    return SumWithKnown{n.left, -n.right.value()};
  return std::nullopt;
}

Reasoning Arithmetic::needed(guard::Formula f) {
  if (!terms_->has_numbers(f)) return Reasoning::orders;
  if (formulas_.size() < terms_->size()) formulas_.resize(terms_->size());
  if (formulas_[f.node()].unknowns != Unknowns::not_yet) return formulas_[f.node()].reasoning;
  if (numbers_.size() < terms_->number_count()) numbers_.resize(terms_->number_count());
  const auto known = [&](guard::NodeRef n) {
    return slot(n).unknowns != Unknowns::not_yet ||
           (!n.is_number && !terms_->has_numbers(guard::Formula::from_code(n.index << 1U)));
  };
  post_order(*terms_, {false, f.node()}, stack_, known, [&](guard::NodeRef n) {
    Class found = n.is_number ? of_number(n.index) : of_formula(n.index);
    for_each_child(*terms_, n, [&](guard::NodeRef child) {
      found.reasoning = std::max(found.reasoning, slot(child).reasoning);
    });
    slot(n) = found;
  });
  return formulas_[f.node()].reasoning;
}

Reasoning Arithmetic::needed(const Question& q) {
  Reasoning most = needed(q.goal);
  for (const guard::Formula f : q.sent) most = std::max(most, needed(f));
  return most;
}

Arithmetic::Unknowns Arithmetic::unknowns_of(guard::NumberTerm t) const {
  return t.is_literal() ? Unknowns::none : numbers_[t.node()].unknowns;
}

Arithmetic::Class Arithmetic::of_number(std::uint32_t node) const {
  const guard::NumberNode& n = terms_->number_node(node);
  if (n.kind == guard::NumberKind::symbol) return {Unknowns::one};
  const Unknowns most = std::max(unknowns_of(n.left), unknowns_of(n.right));
  if (n.kind == guard::NumberKind::if_then_else ||
      sum_with_known(*terms_, terms_->number_term(node)))
    return {most};
  const bool is_difference = n.kind == guard::NumberKind::subtract && most != Unknowns::two;
  return {Unknowns::two, is_difference ? Reasoning::differences : Reasoning::arithmetic};
}

Arithmetic::Class Arithmetic::of_formula(std::uint32_t node) const {
  const guard::FormulaNode& n = terms_->node(node);
  const auto [fewer, more] = std::minmax({unknowns_of(n.left), unknowns_of(n.right)});
  const bool is_of_two = more != Unknowns::two || fewer == Unknowns::none;
  const bool is_order = n.left.width() == guard::NumberType::int32 && is_of_two;
  return {Unknowns::none, is_order ? Reasoning::orders : Reasoning::arithmetic};
}

}  // namespace heapsum::solver
