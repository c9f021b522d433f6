// SPDX-License-Identifier: Apache-2.0
#include "z3/circuit_size.hpp"

#include <bit>
#include <unordered_set>

#include <heapsum/guard/walk.hpp>

namespace heapsum::solver {

namespace {

std::uint64_t adders_of(const guard::NumberNode& n) {
  using guard::NumberKind;
  if (is_float(n.type)) return 0;
  const std::uint64_t width = n.type == guard::NumberType::int64 ? 64 : 32;
  if (n.kind == NumberKind::divide || n.kind == NumberKind::remainder) return width * width;
  if (n.kind != NumberKind::multiply) return 0;
  for (const guard::NumberTerm factor : {n.left, n.right})
    if (factor.is_literal() && factor.value() >= 0)
      return width *
             static_cast<std::uint64_t>(std::popcount(static_cast<std::uint64_t>(factor.value()))) /
             2;
  return width * width / 2;
}

}  // namespace

CircuitSize circuit_size(const guard::Terms& terms, const Question& q) {
  CircuitSize size{.has_floats = speaks_of_floats(q)};
  std::unordered_set<guard::NodeRef, guard::NodeHash> seen;
  std::vector<guard::NodeRef> stack;
  const auto is_done = [&](guard::NodeRef n) { return seen.contains(n); };
  const auto visit = [&](guard::NodeRef n) {
    seen.insert(n);
    if (!n.is_number) return;
    size.has_floats |= is_float(terms.number_node(n.index).type);
    size.adders += adders_of(terms.number_node(n.index));
  };
  const auto add = [&](guard::Formula f) {
    if (terms.has_numbers(f)) guard::post_order(terms, {false, f.node()}, stack, is_done, visit);
  };
  for (const guard::Formula f : q.sent) add(f);
  add(q.goal);
  return size;
}

}  // namespace heapsum::solver
