// SPDX-License-Identifier: Apache-2.0
#include "z3/integer_translation.hpp"

#include <bit>
#include <unordered_set>
#include <utility>

#include <heapsum/guard/walk.hpp>

namespace heapsum::solver {

std::vector<guard::NumberTerm> IntegerTranslator::add(std::span<const guard::Formula> formulas) {
  std::vector<Term> integers;
  std::unordered_set<guard::NodeRef, guard::NodeHash> done;
  const auto visit = [&](guard::NodeRef n) {
    done.insert(n);
    if (!n.is_number) {
      if (!formulas_.contains(n.index)) formulas_.emplace(n.index, atom_or_conjunction(n.index));
      return;
    }
    const Term t = terms_.number_term(n.index);
    if (t.is_float()) return;
    integers.push_back(t);
    if (!definitions_.contains(n.index))
      definitions_.emplace(n.index, is_within(number(t), terms_.range(t)) && facts(t));
  };
  std::vector<guard::NodeRef> stack;
  for (const guard::Formula f : formulas)
    if (!f.is_constant())
      guard::post_order(
          terms_, {false, f.node()}, stack, [&](guard::NodeRef n) { return done.contains(n); },
          visit);
  return integers;
}

z3::expr IntegerTranslator::definition_without_overflow(Term t) {
  const guard::NumberNode& node = terms_.node(t);
  const bool adds = node.kind == guard::NumberKind::add;
  if (!adds && node.kind != guard::NumberKind::subtract) return definition(t);
  const z3::expr a = number(node.left);
  const z3::expr b = number(node.right);
  return is_within(number(t), terms_.range(t)) && number(t) == (adds ? a + b : a - b);
}

z3::expr IntegerTranslator::constant(Role role, std::uint32_t index) {
  constexpr std::uint32_t kRoles = 5;
  const z3::symbol name =
      context_.int_symbol(static_cast<int>(index * kRoles + static_cast<std::uint32_t>(role)));
  return context_.constant(name, role == Role::boolean ? context_.bool_sort() : sort_);
}

z3::expr IntegerTranslator::number(Term t) {
  return t.is_literal() ? context_.int_val(t.value()) : constant(Role::term, t.node());
}

z3::expr IntegerTranslator::formula(guard::Formula f) {
  if (f.is_constant()) return context_.bool_val(f.is_true());
  const z3::expr& node = formulas_.at(f.node());
  return f.negated() ? !node : node;
}

z3::expr IntegerTranslator::atom_or_conjunction(std::uint32_t index) {
  const guard::FormulaNode node = terms_.node(index);
  if (node.kind == guard::FormulaKind::conjunction)
    return formula(node.left_child()) && formula(node.right_child());
  if (node.kind == guard::FormulaKind::pick) {
    // The last value stands for all beyond the others.
    const z3::expr choice = constant(Role::choice, node.a);
    const z3::expr value = context_.int_val(node.b);
    others_.emplace(Unknown(UnknownKind::choice, node.a), choice);
    const bool is_last = node.b + 1 == terms_.values(guard::ChoiceId(node.a));
    if (node.b == 0) return is_last ? context_.bool_val(true) : choice <= value;
    return is_last ? choice >= value : choice == value;
  }
  if (node.kind == guard::FormulaKind::symbol)
    others_.emplace(
        Unknown(UnknownKind::boolean, node.a),
        z3::ite(constant(Role::boolean, index), context_.int_val(1), context_.int_val(0)));
  if (!guard::compares(node.kind) || node.left.is_float()) return constant(Role::boolean, index);
  return node.kind == guard::FormulaKind::less ? number(node.left) < number(node.right)
                                               : number(node.left) == number(node.right);
}

z3::expr IntegerTranslator::is_within(const z3::expr& value, guard::IntRange range) {
  return context_.int_val(range.least) <= value && value <= context_.int_val(range.greatest);
}

/// How many values the type has.
z3::expr IntegerTranslator::size_of(guard::NumberType type) {
  const guard::IntRange range = guard::range_of(type);
  return (context_.int_val(range.greatest) - context_.int_val(range.least) + 1).simplify();
}

z3::expr IntegerTranslator::wraps_once(Term t, const z3::expr& exact) {
  const guard::IntRange range = guard::range_of(t.width());
  const z3::expr size = size_of(t.width());
  return z3::ite(exact > context_.int_val(range.greatest), number(t) == exact - size,
                 z3::ite(exact < context_.int_val(range.least), number(t) == exact + size,
                         number(t) == exact));
}

/// The first case is not needed, but spares Z3 a search for the quotient.
z3::expr IntegerTranslator::wraps(Term t, const z3::expr& exact, guard::NumberType type) {
  return z3::ite(is_within(exact, guard::range_of(type)), number(t) == exact,
                 number(t) == exact - size_of(type) * constant(Role::quotient, t.node()));
}

/// Rounded down, by a positive divisor.
z3::expr IntegerTranslator::is_quotient(Term t, const z3::expr& dividend, const z3::expr& divisor) {
  return number(t) * divisor <= dividend && dividend < (number(t) + 1) * divisor;
}

z3::expr IntegerTranslator::facts(Term t) {
  using enum guard::NumberKind;
  const guard::NumberNode& node = terms_.node(t);
  if (node.kind == symbol || node.left.is_float()) return context_.bool_val(true);
  const z3::expr a = number(node.left);
  const z3::expr b = number(node.right);
  const z3::expr r = number(t);
  switch (node.kind) {
    case add: return wraps_once(t, a + b);
    case subtract: return wraps_once(t, a - b);
    case absolute: return wraps_once(t, z3::ite(a < 0, -a, a));
    case if_then_else: return r == z3::ite(formula(node.condition), a, b);
    case convert: return node.type == guard::NumberType::int64 ? r == a : wraps(t, a, node.type);
    case multiply: return product(t);
    case divide:
    case remainder: return division(t);
    case shift_left:
    case shift_right:
    case shift_unsigned: return shift(t);
    case bit_and: return conjunction_of_bits(t);
    case bit_or: return z3::ite(a >= 0 && b >= 0, a <= r && b <= r && r <= a + b, r < 0);
    case bit_xor: return (r < 0) == ((a < 0) != (b < 0));
    default: return context_.bool_val(true);
  }
}

/// A product of two unknowns is exact where one is small, as indices within the usual bounds are.
z3::expr IntegerTranslator::product(Term t) {
  constexpr int kSmallFactors = 5;
  const guard::NumberNode& node = terms_.node(t);
  const z3::expr a = number(node.left);
  const z3::expr b = number(node.right);
  if (node.left.is_literal() || node.right.is_literal()) return wraps(t, a * b, t.width());
  z3::expr_vector cases(context_);
  for (int i = 0; i < kSmallFactors; ++i) {
    cases.push_back(z3::implies(a == i, wraps(t, b * i, t.width())));
    cases.push_back(z3::implies(b == i, wraps(t, a * i, t.width())));
  }
  return z3::mk_and(cases);
}

z3::expr IntegerTranslator::division_by(Term t, const z3::expr& literal) {
  const guard::NumberNode& node = terms_.node(t);
  const z3::expr a = number(node.left);
  const z3::expr r = number(t);
  if (node.kind == guard::NumberKind::divide)
    return z3::ite(a >= 0, is_quotient(t, a, literal), r * literal >= a && a > (r - 1) * literal);
  return z3::ite(a >= 0, 0 <= r && r < literal, -literal < r && r <= 0) &&
         a == literal * constant(Role::quotient, t.node()) + r;
}

/// A division by an unknown is exact where that is small, as the length of a ring buffer within the usual bounds is.
z3::expr IntegerTranslator::division(Term t) {
  constexpr int kSmallDivisors = 4;
  const guard::NumberNode& node = terms_.node(t);
  const z3::expr a = number(node.left);
  const z3::expr b = number(node.right);
  const z3::expr r = number(t);
  if (node.right.is_literal() && node.right.value() > 0) return division_by(t, b);
  z3::expr_vector cases(context_);
  for (int i = 1; i <= kSmallDivisors; ++i)
    cases.push_back(z3::implies(b == i, division_by(t, context_.int_val(i))));
  const z3::expr bounds = node.kind == guard::NumberKind::divide
                              ? z3::ite(a >= 0, 0 <= r && r <= a, a <= r && r <= 0)
                              : z3::ite(a < 0, -b < r && a <= r && r <= 0,
                                        0 <= r && r < b && z3::ite(a < b, r == a, r <= a - b));
  return z3::mk_and(cases) && z3::implies(b > 0, bounds);
}

z3::expr IntegerTranslator::shift(Term t) {
  constexpr std::int64_t kWidth = 32;
  const guard::NumberNode& node = terms_.node(t);
  const z3::expr a = number(node.left);
  const z3::expr r = number(t);
  const std::int64_t distance = node.right.is_literal() ? node.right.value() : 0;
  if (distance <= 0 || distance >= kWidth)
    return node.kind == guard::NumberKind::shift_right
               ? z3::ite(a >= 0, 0 <= r && r <= a, a <= r && r < 0)
               : context_.bool_val(true);
  const z3::expr power = context_.int_val(std::int64_t{1} << distance);
  if (node.kind == guard::NumberKind::shift_right) return is_quotient(t, a, power);
  if (node.kind == guard::NumberKind::shift_unsigned)
    return is_quotient(t, z3::ite(a < 0, a + size_of(t.width()), a), power);
  return distance == 1 ? wraps_once(t, a * power) : wraps(t, a * power, t.width());
}

/// Exact for a mask of adjacent bits.
z3::expr IntegerTranslator::conjunction_of_bits(Term t) {
  const guard::NumberNode& node = terms_.node(t);
  const auto [mask, other] =
      node.left.is_literal() ? std::pair(node.left, node.right) : std::pair(node.right, node.left);
  const z3::expr a = number(other);
  const z3::expr b = number(mask);
  const z3::expr r = number(t);
  const std::uint64_t bits =
      mask.is_literal() && mask.value() > 0 ? static_cast<std::uint64_t>(mask.value()) : 0;
  const std::uint64_t lowest = bits & -bits;
  if (!std::has_single_bit(bits + lowest))
    return z3::implies(a >= 0, 0 <= r && r <= a) && z3::implies(b >= 0, 0 <= r && r <= b) &&
           z3::implies(a < 0 && b < 0, r < 0);
  const z3::expr unit = context_.int_val(lowest);
  const z3::expr below =
      a - context_.int_val(bits + lowest) * constant(Role::quotient, t.node()) - r;
  if (lowest == 1) return 0 <= r && r <= b && below == 0;
  return 0 <= r && r <= b && 0 <= below && below < unit &&
         r == unit * constant(Role::field, t.node());
}

}  // namespace heapsum::solver
