// SPDX-License-Identifier: Apache-2.0
#include "case_extent.hpp"

#include <algorithm>

#include <heapsum/guard/extent.hpp>

namespace heapsum::guard {
namespace {

Extent narrowed_by(const Terms& terms, Formula condition, NumberTerm t) {
  const Extent whole = terms.extent(t);
  const FormulaNode test = terms.node(condition);
  if (t.is_literal() || t.is_float() || test.kind != FormulaKind::less) return whole;
  const bool is_left = test.left == t;
  const NumberTerm other = is_left ? test.right : test.left;
  if (!other.is_literal() || (!is_left && test.right != t)) return whole;
  // At the ends of its range the comparison is constant, or narrows nothing that matters. So the steps below do not overflow.
  const std::int64_t limit = other.value(), strict = condition.negated() ? 0 : 1;
  const auto [least, greatest] = whole.range;
  if (is_left != condition.negated())
    return limit > least && limit <= greatest ? Extent{{least, limit - strict}, whole.ones} : whole;
  return limit >= least && limit < greatest ? Extent{{limit + strict, greatest}, whole.ones}
                                            : whole;
}

}  // namespace

Extent extent_under(const Terms& terms, Formula condition, NumberTerm value) {
  if (value.is_literal() || condition.is_constant()) return terms.extent(value);
  const NumberNode& n = terms.node(value);
  if (n.kind != NumberKind::add && n.kind != NumberKind::subtract)
    return narrowed_by(terms, condition, value);
  return extent_of(n, narrowed_by(terms, condition, n.left),
                   narrowed_by(terms, condition, n.right));
}

}  // namespace heapsum::guard
