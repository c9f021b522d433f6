// SPDX-License-Identifier: Apache-2.0
#include "numbers.hpp"

#include <algorithm>
#include <utility>

namespace heapsum::prover {

namespace {

using syntax::ArithmeticOp;
using syntax::Type;

// The product of a long and such a factor is far from the limits of Wide.
constexpr Wide kGreatestFactor = Wide{1} << 32;

bool is_power_of_two(Wide n) { return n > 0 && (n & (n - 1)) == 0; }

}  // namespace

Range range_of(Type type) {
  if (type.kind == Type::Kind::byte) return {INT8_MIN, INT8_MAX};
  if (type.kind == Type::Kind::short_integer) return {INT16_MIN, INT16_MAX};
  if (type.kind == Type::Kind::character) return kUnits;
  return type.kind == Type::Kind::integer ? kInts : kLongs;
}

const Numbers::Operation* Numbers::operation_of(const Node& node) const {
  if (node.op != Op::apply) return nullptr;
  for (const auto& [operation, symbol] : symbols_)
    if (symbol.value == node.constant) return &operation;
  return nullptr;
}

Term Numbers::uninterpreted(const Operation& operation, Sort sort, Term a, Term b) {
  const auto [at, is_new] = symbols_.try_emplace(operation);
  if (is_new) at->second = t_.declare(sort);
  return t_.apply(at->second, {a, b});
}

Term Numbers::uninterpreted(ArithmeticOp op, Type type, Term a, Term b) {
  return uninterpreted({Family::binary, static_cast<int>(op), type.kind, type.kind},
                       {false, range_of(type)}, a, b);
}

Term Numbers::binary(ArithmeticOp op, Type result, Term a, Term b) {
  if (result.is_floating()) return uninterpreted(op, result, a, b);
  // Flags that differ between a few paths stay exact.
  if (t_.count_constants(a) * t_.count_constants(b) > 1) {
    const Term condition = t_[t_.is_constant(a) ? b : a].operands[0];
    const auto side = [&](Term holds) {
      const Term left = t_.where(holds, a);
      return binary(op, result, left, t_.where(holds, b));
    };
    const Term then = side(condition);
    return t_.choice(condition, then, side(t_.no(condition)));
  }
  switch (op) {
    case ArithmeticOp::add: return t_.wrapped(t_.sum(a, b), range_of(result));
    case ArithmeticOp::subtract: return t_.wrapped(t_.minus(a, b), range_of(result));
    case ArithmeticOp::multiply: return product(result, a, b);
    case ArithmeticOp::divide:
    case ArithmeticOp::remainder: return division(op, result, a, b);
    case ArithmeticOp::bit_and:
    case ArithmeticOp::bit_or:
    case ArithmeticOp::bit_xor: return bitwise(op, result, a, b);
    case ArithmeticOp::shift_left:
    case ArithmeticOp::shift_right:
    case ArithmeticOp::shift_unsigned: return shifted(op, result, a, b);
  }
  return kNoTerm;
}

/// A product that may wrap several times is known only where it does not wrap. Hash codes would stall the solver otherwise.
Term Numbers::product(Type type, Term a, Term b) {
  if (t_.is_constant(a)) std::swap(a, b);
  const Range range = range_of(type);
  const Wide factor = t_[b].constant;
  if (t_.is_constant(a)) return t_.wrapped(t_.times(a, factor), range);
  if (!t_.is_constant(b) || factor > kGreatestFactor || factor < -kGreatestFactor)
    return uninterpreted(ArithmeticOp::multiply, type, a, b);
  const Term exact = t_.times(a, factor);
  const Range all = t_[exact].sort.range;
  if (all.low >= 2 * range.low && all.high <= 2 * range.high) return t_.wrapped(exact, range);
  const Term result = uninterpreted(ArithmeticOp::multiply, type, a, b);
  const Term fits = t_.between(t_.number(range.low), exact, t_.number(range.high));
  t_.add_fact(result, {t_.implies(fits, t_.equal(result, exact))});
  return result;
}

Term Numbers::division(ArithmeticOp op, Type type, Term a, Term b) {
  const Term is_natural = t_.at_most(kZero, a);
  if (const Wide divisor = t_[b].constant; t_.is_constant(b) && divisor > 0) {
    const Term down = t_.floor(a, divisor);
    const Term up = t_.times(t_.floor(t_.times(a, -1), divisor), -1);
    const Term quotient = t_.known_within(t_.choice(is_natural, down, up), range_of(type));
    if (op == ArithmeticOp::divide) return quotient;
    return t_.known_within(t_.minus(a, t_.times(quotient, divisor)), {1 - divisor, divisor - 1});
  }
  const Term result = uninterpreted(op, type, a, b);
  const Term below = t_.between(kZero, result, a);
  Term bounds = t_.choice(is_natural, below, t_.between(a, result, kZero));
  if (op == ArithmeticOp::remainder) bounds = t_.both(bounds, t_.less(result, b));
  if (op == ArithmeticOp::remainder) bounds = t_.both(bounds, t_.less(t_.times(b, -1), result));
  if (op == ArithmeticOp::remainder && knows_small_quotients_) {
    const Term is_small = t_.both(is_natural, t_.less(a, t_.times(b, 2)));
    const Term rest = t_.choice(t_.less(a, b), a, t_.minus(a, b));
    bounds = t_.both(bounds, t_.implies(is_small, t_.equal(result, rest)));
  }
  t_.add_fact(result, {t_.implies(t_.less(kZero, b), bounds)});
  return result;
}

Term Numbers::shifted(ArithmeticOp op, Type type, Term a, Term b) {
  if (!t_.is_constant(b)) return uninterpreted(op, type, a, b);
  const Range range = range_of(type);
  const Wide mask = type.kind == Type::Kind::long_integer ? 63 : 31;
  const Wide factor = Wide{1} << static_cast<int>(t_[b].constant & mask);
  if (op == ArithmeticOp::shift_left) return product(type, a, t_.wrapped(t_.number(factor), range));
  if (op == ArithmeticOp::shift_unsigned) a = t_.wrapped(a, {0, range.high - range.low});
  return t_.wrapped(t_.floor(a, factor), range);
}

Term Numbers::bitwise(ArithmeticOp op, Type type, Term a, Term b) {
  if (t_.is_constant(a)) std::swap(a, b);
  const Node x = t_[a], y = t_[b];
  const bool is_and = op == ArithmeticOp::bit_and, is_or = op == ArithmeticOp::bit_or;
  if (t_.is_constant(a))
    return t_.number(is_and  ? x.constant & y.constant
                     : is_or ? x.constant | y.constant
                             : x.constant ^ y.constant);
  const auto is_bit = [](const Node& n) { return n.sort.range.low >= 0 && n.sort.range.high <= 1; };
  if (is_bit(x) && is_bit(y)) {
    const Term first = t_.no(t_.equal(a, kZero)), second = t_.no(t_.equal(b, kZero));
    const Term is_set = is_and  ? t_.both(first, second)
                        : is_or ? t_.either(first, second)
                                : t_.no(t_.equal(first, second));
    return t_.choice(is_set, t_.number(1), kZero);
  }
  if (is_and && t_.is_constant(b) && is_power_of_two(y.constant + 1))
    return t_.wrapped(a, {0, y.constant});
  if (is_and && t_.is_constant(b) && is_power_of_two(y.constant))
    return t_.times(t_.wrapped(t_.floor(a, y.constant), {0, 1}), y.constant);
  const Term result = uninterpreted(op, type, a, b);
  const Term first = t_.at_most(kZero, a), second = t_.at_most(kZero, b);
  if (is_and) {
    t_.add_fact(result, {t_.implies(first, t_.between(kZero, result, a))});
    t_.add_fact(result, {t_.implies(second, t_.between(kZero, result, b))});
    const Term has_natural = t_.either(first, second);
    t_.add_fact(result, {t_.implies(t_.at_most(kZero, result), has_natural)});
  } else {
    const Term is_natural = is_or ? t_.both(first, second) : t_.equal(first, second);
    t_.add_fact(result, {t_.equal(t_.at_most(kZero, result), is_natural)});
    const Term is_same = t_.equal(a, b);
    const Term is_zero = is_or ? t_.both(is_same, t_.equal(a, kZero)) : is_same;
    t_.add_fact(result, {t_.equal(t_.equal(result, kZero), is_zero)});
  }
  return result;
}

Term Numbers::unary(syntax::UnaryOp op, Type from, Type to, Term a) {
  if (from.is_floating() || to.is_floating())
    return uninterpreted({Family::unary, static_cast<int>(op), from.kind, to.kind},
                         {false, range_of(to)}, a);
  if (t_.count_constants(a) > 1) {
    const auto [condition, yes, no] = t_[a].operands;
    const Term then = unary(op, from, to, yes);
    return t_.choice(condition, then, unary(op, from, to, no));
  }
  const Term negated = t_.times(a, -1);
  if (op == syntax::UnaryOp::complement) return t_.sum(negated, t_.number(-1));
  if (op == syntax::UnaryOp::negate) return t_.wrapped(negated, range_of(to));
  return t_.wrapped(t_.choice(t_.at_most(kZero, a), a, negated), range_of(to));
}

Term Numbers::converted(Type from, Type to, Term a) {
  if (from == to) return a;
  if (!from.is_floating() && !to.is_floating()) return t_.wrapped(a, range_of(to));
  return uninterpreted({Family::conversion, 0, from.kind, to.kind}, {false, range_of(to)}, a);
}

Term Numbers::compared(syntax::CompareOp op, Type type, Term a, Term b) {
  if (type.is_floating())
    return uninterpreted({Family::comparison, static_cast<int>(op), type.kind, type.kind}, kBool, a,
                         b);
  switch (op) {
    case syntax::CompareOp::less: return t_.less(a, b);
    case syntax::CompareOp::less_equal: return t_.at_most(a, b);
    case syntax::CompareOp::greater: return t_.less(b, a);
    case syntax::CompareOp::greater_equal: return t_.at_most(b, a);
  }
  return kNoTerm;
}

Term Numbers::equal(Type type, Term a, Term b) {
  if (!type.is_floating()) return t_.equal(a, b);
  return uninterpreted({Family::equality, 0, type.kind, type.kind}, kBool, a, b);
}

}  // namespace heapsum::prover
