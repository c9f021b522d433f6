// SPDX-License-Identifier: Apache-2.0
#include "parts/sum_chains.hpp"

#include <unordered_set>

#include <heapsum/guard/walk.hpp>

namespace heapsum::solver {

std::size_t length_of_chain(const guard::Terms& terms, const Question& q) {
  constexpr std::size_t kFewestSums = 6, kNodesOfSum = 12;
  std::unordered_set<guard::NodeRef, guard::NodeHash> seen;
  std::vector<guard::NodeRef> stack;
  std::size_t sums = 0;
  const auto visit = [&](guard::NodeRef at) {
    seen.insert(at);
    if (!at.is_number) return;
    const guard::NumberNode& n = terms.number_node(at.index);
    const bool adds = n.kind == guard::NumberKind::add || n.kind == guard::NumberKind::subtract;
    if (adds && !is_float(n.type) && !n.left.is_literal() && !n.right.is_literal()) ++sums;
  };
  for (const guard::Formula f : q.sent)
    if (!f.is_constant())
      guard::post_order(
          terms, {false, f.node()}, stack, [&](guard::NodeRef n) { return seen.contains(n); },
          visit);
  return sums >= kFewestSums && seen.size() <= kNodesOfSum * sums ? sums : 0;
}

std::vector<guard::ModelPtr> balanced(guard::Evaluator& evaluator,
                                      const guard::FormulaNode& comparison,
                                      std::span<const Unknown> unknowns,
                                      const guard::ModelPtr& base) {
  constexpr std::size_t kAtEachEnd = 2;
  if (!guard::compares(comparison.kind) || comparison.left.is_float()) return {};
  // Without a sign, overflow is defined.
  const auto gap = static_cast<std::uint64_t>(evaluator.value(comparison.left, base)) -
                   static_cast<std::uint64_t>(evaluator.value(comparison.right, base));
  std::vector<guard::ModelPtr> all;
  for (std::size_t i = unknowns.size(); i-- > 0;) {
    if (!unknowns[i].is_number() || (i >= kAtEachEnd && i + kAtEachEnd < unknowns.size())) continue;
    for (const std::uint64_t shift : {gap, -gap, gap + 1, -gap + 1, gap - 1, -gap - 1}) {
      const auto value = static_cast<std::int64_t>(
          static_cast<std::uint64_t>(value_of(*base, unknowns[i])) + shift);
      all.push_back(model_of(unknowns.subspan(i, 1), {&value, 1}, *base));
    }
  }
  return all;
}

}  // namespace heapsum::solver
