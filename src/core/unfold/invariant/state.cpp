// SPDX-License-Identifier: Apache-2.0
#include "invariant/state.hpp"

#include <algorithm>

namespace heapsum::unfold {
namespace {

bool is_among(const Exprs& all, const Expr& e) {
  return std::ranges::any_of(all, [&](const Expr& one) { return is(one, e); });
}

void add_literals(const Logic& logic, const Expr& condition, Exprs& into) {
  const bool is_negated = kind_of(condition) == Z3_OP_NOT;
  const Expr plain = is_negated ? Expr(condition.arg(0)) : condition;
  if (kind_of(plain) != (is_negated ? Z3_OP_OR : Z3_OP_AND)) return into.push_back(condition);
  for (const Expr& part : operands_of(plain))
    add_literals(logic, is_negated ? logic.negated(part) : part, into);
}

/// The two sides of one branch are `g ∧ c` and `g ∧ ¬c`, and merge into g.
Expr either_guard(const Logic& logic, const Expr& a, const Expr& b) {
  if (is(a, logic.negated(b))) return logic.yes;
  const bool are_sides = kind_of(a) == Z3_OP_AND && kind_of(b) == Z3_OP_AND && a.num_args() == 2 &&
                         b.num_args() == 2 && is(a.arg(0), b.arg(0)) &&
                         is(a.arg(1), logic.negated(b.arg(1)));
  return are_sides ? Expr(a.arg(0)) : logic.either(a, b);
}

/// Returns a condition that the guard implies, and that is the same as the guard in this state. A value that is chosen by it does
/// not depend on the tests that came before the branch, such as those of a bound before the maximum of two heights.
Expr relative_to(const Logic& logic, const State& state, const Expr& guard, ExprMap<Expr>& images) {
  if (is_among(state.known, guard)) return logic.yes;
  if (const auto known = images.find(guard); known != images.end()) return known->second;
  const bool has_cases = kind_of(guard) == Z3_OP_OR;
  Exprs parts = has_cases ? operands_of(guard) : Exprs{};
  if (!has_cases) add_literals(logic, guard, parts);
  if (is(parts[0], guard)) return guard;
  for (Expr& part : parts) part = relative_to(logic, state, part, images);
  return images.emplace(guard, has_cases ? logic.any(parts) : logic.all(parts)).first->second;
}

}  // namespace

Expr State::simplified(const Logic& logic, const Expr& condition) const {
  if (is_among(known, condition)) return logic.yes;
  return is_among(known, logic.negated(condition)) ? logic.no : condition;
}

void State::assume(const Logic& logic, const Expr& condition) {
  guard = logic.both(guard, condition);
  if (!is(condition, logic.yes)) add_literals(logic, condition, known);
}

Valued merged(const Logic& logic, const Expr& first, Valued a, const Valued& b) {
  if (is(b.state.guard, logic.no)) return a;
  if (is(a.state.guard, logic.no)) return b;
  a.state.guard = either_guard(logic, a.state.guard, b.state.guard);
  std::erase_if(a.state.known, [&](const Expr& e) { return !is_among(b.state.known, e); });
  if (kind_of(a.state.guard) == Z3_OP_OR) a.state.known.push_back(a.state.guard);
  for (std::size_t i = 0; i < a.state.locals.size(); ++i) {
    std::optional<Expr>& own = a.state.locals[i];
    if (const std::optional<Expr>& other = b.state.locals[i])
      own = own ? logic.choose(first, *own, *other) : *other;
  }
  // The branches of a statement may differ in type, and its value is then not used.
  for (std::size_t i = 0; i < std::min(a.values.size(), b.values.size()); ++i)
    if (z3::eq(a.values[i].get_sort(), b.values[i].get_sort()))
      a.values[i] = logic.choose(first, a.values[i], b.values[i]);
  return a;
}

Valued merged(const Logic& logic, const std::vector<Valued>& all) {
  Valued rest = all.back();
  for (std::size_t i = all.size() - 1; i-- > 0;) {
    ExprMap<Expr> images;
    rest = merged(logic, relative_to(logic, rest.state, all[i].state.guard, images), all[i], rest);
  }
  return rest;
}

}  // namespace heapsum::unfold
