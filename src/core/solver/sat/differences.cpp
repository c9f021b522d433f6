// SPDX-License-Identifier: Apache-2.0
// The part of the encoding that takes differences and sums of sums apart.
#include "sat/encoding.hpp"

namespace heapsum::solver {

/// x - y beside a literal is that of whole numbers, but 2^32 less above the range and 2^32 more below it.
std::optional<Encoding::Split> Encoding::split_difference(const Task& t) {
  if (t.left.is_literal() == t.right.is_literal()) return std::nullopt;
  const bool is_left = t.right.is_literal();
  const guard::NumberNode& n = terms_->node(is_left ? t.left : t.right);
  if (n.kind != guard::NumberKind::subtract || n.type != guard::NumberType::int32)
    return std::nullopt;
  const auto plus = [&](std::int64_t wrap) {
    return is_left ? comparison(t.kind, n.left, t.more + wrap, n.right)
                   : comparison(t.kind, n.right, t.more - wrap, n.left);
  };
  if (t.kind == Kind::equal) return Split{guard::yes(), {}, plus(0), plus(0)};
  if (t.is_not_above)
    return Split{{}, comparison(Kind::less, n.left, -kInts.least, n.right), plus(kWrap), plus(0)};
  Task not_above = t;
  not_above.is_not_above = true;
  return Split{
      {}, comparison(Kind::less, n.right, kInts.greatest, n.left), plus(-kWrap), not_above};
}

/// (x + 1) + 1 is x + 2, which wraps once. Taken apart sum by sum, n sums would have n² cases.
std::optional<SumWithKnown> Encoding::whole_sum(guard::NumberTerm t) {
  std::optional<SumWithKnown> whole = sum_with_known(*terms_, t);
  if (!whole || !sum_with_known(*terms_, whole->term)) return whole;
  if (const auto known = whole_sums_.find(t.node()); known != whole_sums_.end())
    return known->second;
  while (auto inner = sum_with_known(*terms_, whole->term)) {
    if (const auto known = whole_sums_.find(whole->term.node()); known != whole_sums_.end())
      inner = known->second;
    whole = {inner->term, static_cast<std::int32_t>(whole->known + inner->known)};
  }
  return whole_sums_[t.node()] = *whole;
}

}  // namespace heapsum::solver
