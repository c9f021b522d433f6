// SPDX-License-Identifier: Apache-2.0
#include <heapsum/report/describe/sums.hpp>

#include <algorithm>

namespace heapsum::report {
namespace {

/// Returns a + b * times in the width.
std::int64_t add_wrapping(guard::NumberType width, std::int64_t a, std::int64_t b,
                          std::int64_t times) {
  const std::uint64_t bits = static_cast<std::uint64_t>(a) +
                             static_cast<std::uint64_t>(b) * static_cast<std::uint64_t>(times);
  return width == guard::NumberType::int64 ? static_cast<std::int64_t>(bits)
                                           : static_cast<std::int32_t>(bits);
}

/// Returns false if the sum grows too large. `steps` also bounds the depth of the recursion.
bool add_part(const guard::Terms& terms, Sum& sum, Sum::Part part, int& steps) {
  constexpr std::size_t kMostParts = 8;
  const auto [term, times] = part;
  if (--steps < 0) return false;
  if (is_sum(terms, term)) {
    const guard::NumberNode& n = terms.node(term);
    return add_part(terms, sum, {n.left, times}, steps) &&
           add_part(terms, sum, {n.right, n.kind == guard::NumberKind::add ? times : -times},
                    steps);
  }
  if (!term.is_literal() || term.value() != 0) ++sum.operands;
  if (term.is_literal()) {
    sum.constant = add_wrapping(sum.width, sum.constant, term.value(), times);
  } else if (const auto at = std::ranges::find(sum.parts, term, &Sum::Part::term);
             at != sum.parts.end()) {
    at->times += times;
  } else {
    sum.parts.push_back(part);
  }
  return sum.parts.size() <= kMostParts;
}

}  // namespace

Sum Sum::negated() const {
  Sum other = *this;
  for (Part& part : other.parts) part.times = -part.times;
  other.constant = add_wrapping(width, 0, constant, -1);
  return other;
}

bool is_sum(const guard::Terms& terms, guard::NumberTerm t) {
  if (t.is_literal() || t.is_float()) return false;
  const guard::NumberKind kind = terms.node(t).kind;
  return kind == guard::NumberKind::add || kind == guard::NumberKind::subtract;
}

std::optional<Sum> sum_of(const guard::Terms& terms, guard::NumberTerm t, guard::NumberTerm minus) {
  Sum sum{.width = t.width()};
  sum.parts.reserve(2);
  int steps = 256;
  if (!add_part(terms, sum, {t, 1}, steps) || !add_part(terms, sum, {minus, -1}, steps))
    return std::nullopt;
  std::erase_if(sum.parts, [](const Sum::Part& part) { return part.times == 0; });
  return sum;
}

bool holds_by_cancelling(const guard::Terms& terms, guard::Formula f) {
  const guard::FormulaNode n = terms.node(f);
  if (!guard::compares(n.kind) || !(is_sum(terms, n.left) || is_sum(terms, n.right))) return false;
  const std::optional<Sum> gap = sum_of(terms, n.left, n.right);
  if (!gap || !gap->parts.empty()) return false;
  if (n.kind == guard::FormulaKind::less) return gap->constant == 0 && f.negated();
  return (gap->constant == 0) != f.negated();
}

}  // namespace heapsum::report
