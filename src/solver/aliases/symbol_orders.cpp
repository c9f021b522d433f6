// SPDX-License-Identifier: Apache-2.0
#include "aliases/symbol_orders.hpp"

#include <algorithm>

namespace heapsum::solver::aliases {

void SymbolOrders::begin() {
  comparisons_.clear();
  symbols_.clear();
}

std::optional<std::uint32_t> SymbolOrders::index_of(guard::NumberTerm t) {
  if (t.is_literal() || t.is_float()) return std::nullopt;
  const guard::NumberNode& n = terms_.node(t);
  if (n.kind != guard::NumberKind::symbol) return std::nullopt;
  if (n.symbol >= indices_.size()) indices_.resize(n.symbol + std::size_t{1});
  std::uint8_t& index = indices_[n.symbol];
  if (index < symbols_.size() && symbols_[index] == n.symbol) return index;
  if (symbols_.size() == at_least_.size()) return std::nullopt;
  index = static_cast<std::uint8_t>(symbols_.size());
  symbols_.push_back(n.symbol);
  at_least_[index] = std::uint64_t{1} << index;
  return index;
}

bool SymbolOrders::add(Formula f, Why why) {
  const guard::FormulaNode n = terms_.node(f);
  if (!guard::compares(n.kind)) return false;
  const std::optional<std::uint32_t> left = index_of(n.left), right = index_of(n.right);
  if (!left || !right) return false;
  Comparison one{*left, *right, f.negated() ? Relation::unequal : Relation::equal, why};
  if (n.kind == guard::FormulaKind::less)
    one = f.negated() ? Comparison{*right, *left, Relation::at_most, why}
                      : Comparison{*left, *right, Relation::less, why};
  if (one.relation != Relation::unequal) at_least_[one.low] |= std::uint64_t{1} << one.high;
  if (one.relation == Relation::equal) at_least_[one.high] |= std::uint64_t{1} << one.low;
  comparisons_.push_back(one);
  return true;
}

std::optional<Why> SymbolOrders::conflict() {
  // Warshall's algorithm, with a row in each word.
  for (std::uint32_t via = 0; via < symbols_.size(); ++via)
    for (std::uint32_t low = 0; low < symbols_.size(); ++low)
      at_least_[low] |= reaches(low, via) ? at_least_[via] : 0;
  const auto are_equal = [&](std::uint32_t a, std::uint32_t b) {
    return reaches(a, b) && reaches(b, a);
  };
  const auto broken = std::ranges::find_if(comparisons_, [&](const Comparison& one) {
    return (one.relation == Relation::less || one.relation == Relation::unequal) &&
           are_equal(one.low, one.high);
  });
  if (broken == comparisons_.end()) return std::nullopt;
  Why why = 0;
  for (const Comparison& one : comparisons_)
    if (are_equal(one.low, broken->low) && are_equal(one.high, broken->low)) why |= one.why;
  return why;
}

}  // namespace heapsum::solver::aliases
