// SPDX-License-Identifier: Apache-2.0
// The operators of the language on integers, as terms of Z3.
#pragma once

#include <heapsum/semantics/numbers.hpp>
#include <heapsum/semantics/operators.hpp>

#include "logic/integers.hpp"

namespace heapsum::unfold {

inline guard::NumberType width_of(syntax::Type type) {
  return guard::width_of(semantics::number_type(type.kind));
}

inline bool may_fail(const syntax::Arithmetic& e) { return semantics::divides(e.op); }

inline Expr computed(const Logic& logic, const syntax::Arithmetic& e, syntax::Type result,
                     const std::pair<Expr, Expr>& operands) {
  switch (e.op) {
#define BINARY(name, ...)          \
  case syntax::ArithmeticOp::name: \
    return applied(logic, guard::NumberKind::name, width_of(result), operands);
#include <heapsum/syntax/operators.def>
  }
  HS_CHECK(false);
}

/// The other unary operators concern floating-point numbers, which the evaluator refuses.
inline Expr computed(const Logic& logic, const syntax::Unary& e, syntax::Type result,
                     const Expr& a) {
  if (!a.is_int()) return logic.number(0);  // the operand has jumped
  if (e.op == syntax::UnaryOp::absolute) return absolute(logic, a, width_of(result));
  const Expr from = logic.number(e.op == syntax::UnaryOp::negate ? 0 : -1);
  return applied(logic, guard::NumberKind::subtract, width_of(result), {from, a});
}

inline Expr computed(const Logic& logic, const syntax::Convert& e, syntax::Type from,
                     const Expr& a) {
  if (!a.is_int()) return logic.number(0);
  const guard::IntRange given = guard::range_of(semantics::number_type(from.kind));
  const guard::IntRange wanted = guard::range_of(semantics::number_type(e.to));
  const bool widens = wanted.least <= given.least && given.greatest <= wanted.greatest;
  return widens ? a : narrowed(logic, a, semantics::number_type(e.to));
}

inline Expr compared(const Logic& logic, const syntax::Compare& e, const Expr& a, const Expr& b) {
  switch (e.op) {
    case syntax::CompareOp::less: return logic.less(a, b);
    case syntax::CompareOp::less_equal: return logic.at_most(a, b);
    case syntax::CompareOp::greater: return logic.less(b, a);
    case syntax::CompareOp::greater_equal: return logic.at_most(b, a);
  }
  HS_CHECK(false);
}

}  // namespace heapsum::unfold
