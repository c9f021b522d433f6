// SPDX-License-Identifier: Apache-2.0
#include "queries/linear_integers.hpp"

namespace heapsum::certify {
namespace {

using guard::NumberKind;

struct IntegerType {
  IntegerType(z3::context& context, guard::NumberType type)
      : least(context.int_val(range_of(type).least)),
        greatest(context.int_val(range_of(type).greatest)),
        modulus((greatest - least + 1).simplify()) {}

  [[nodiscard]] z3::expr has(const z3::expr& x) const { return least <= x && x <= greatest; }
  /// Requires that x is within one modulus of the type.
  [[nodiscard]] z3::expr wrapped_once(const z3::expr& x) const {
    return ite(x > greatest, x - modulus, ite(x < least, x + modulus, x));
  }
  [[nodiscard]] z3::expr wrapped(const z3::expr& x) const {
    return ite(has(x), x, mod(x - least, modulus) + least);
  }

  z3::expr least, greatest, modulus;
};

std::optional<z3::expr> linear_value(const TermTable& terms, const Node& n,
                                     std::span<const z3::expr> x) {
  if (n.kind != Kind::operation || is_float(terms.width(n.operands[0]))) return std::nullopt;
  const IntegerType type(x[0].ctx(), n.type);
  const Node &first = terms[n.operands.front()], &last = terms[n.operands.back()];
  if (n.operation == NumberKind::add) return type.wrapped_once(x[0] + x[1]);
  if (n.operation == NumberKind::subtract) return type.wrapped_once(x[0] - x[1]);
  if (n.operation == NumberKind::convert) return type.wrapped(x[0]);
  if (n.operation == NumberKind::multiply &&
      (first.kind == Kind::literal || last.kind == Kind::literal))
    return type.wrapped(x[0] * x[1]);
  const bool divides = n.operation == NumberKind::divide || n.operation == NumberKind::remainder;
  if (!divides || last.kind != Kind::literal || last.value <= 0) return std::nullopt;
  // The machine rounds towards zero, and SMT-LIB downwards.
  const z3::expr quotient = ite(x[0] >= 0, x[0] / x[1], -(-x[0] / x[1]));
  return n.operation == NumberKind::divide ? quotient : x[0] - quotient * x[1];
}

}  // namespace

bool is_sum(const Node& n) {
  return n.kind == Kind::operation && !is_float(n.type) &&
         (n.operation == NumberKind::add || n.operation == NumberKind::subtract);
}

z3::expr linear_meaning(const TermTable& terms, Term t, const z3::expr& value,
                        std::span<const z3::expr> operands) {
  const z3::expr fits = IntegerType(value.ctx(), terms.width(t)).has(value);
  const std::optional<z3::expr> exact = linear_value(terms, terms[t], operands);
  return exact ? fits && value == *exact : fits;
}

}  // namespace heapsum::certify
