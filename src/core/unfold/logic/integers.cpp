// SPDX-License-Identifier: Apache-2.0
#include "logic/integers.hpp"

#include <bit>

namespace heapsum::unfold {
namespace {

using guard::NumberKind;
using guard::NumberType;

std::optional<std::int64_t> literal_in(const Expr& e) {
  std::int64_t value = 0;
  return e.is_numeral() && e.is_numeral_i64(value) ? std::optional(value) : std::nullopt;
}

class Integers {
 public:
  Integers(const Logic& logic, NumberType type)
      : logic_(logic),
        bits_(type == NumberType::int64 ? 64 : 32),
        least_(logic.number(guard::range_of(type).least)),
        greatest_(logic.number(guard::range_of(type).greatest)),
        size_(size_of(type)) {}

  /// The exact value lies at most so many times the type's size beyond its range. Cases are easier than a remainder.
  [[nodiscard]] Expr wrapped(const Expr& exact, int turns) const {
    if (turns == 0) return exact;
    return z3::ite(exact <= greatest_, z3::ite(least_ <= exact, exact, raised(exact, turns)),
                   lowered(exact, turns));
  }

  [[nodiscard]] Expr wrapped(const Expr& exact) const {
    const Expr rest = z3::mod(exact - least_, size_) + least_;
    return z3::ite(exact <= greatest_, z3::ite(least_ <= exact, exact, rest), rest);
  }

  [[nodiscard]] Expr applied(NumberKind kind, const Expr& a, const Expr& b) const {
    switch (kind) {
      case NumberKind::add: return wrapped(a + b, 1);
      case NumberKind::subtract: return wrapped(a - b, 1);
      case NumberKind::multiply: return a.is_numeral() ? product(b, a) : product(a, b);
      case NumberKind::divide: return wrapped(quotient(a, b), literal_in(b) > 0 ? 0 : 1);
      case NumberKind::remainder: return z3::ite(a >= 0, z3::mod(a, b), -z3::mod(-a, b));
      case NumberKind::bit_and: return a.is_numeral() ? masked(b, a) : masked(a, b);
      case NumberKind::bit_or: return value_of(bits_of(a) | bits_of(b));
      case NumberKind::bit_xor:
        if (literal_in(a) == -1 || literal_in(b) == -1) return -1 - (literal_in(a) == -1 ? b : a);
        return value_of(bits_of(a) ^ bits_of(b));
      case NumberKind::shift_left:
      case NumberKind::shift_right:
      case NumberKind::shift_unsigned: return shifted(kind, a, b);
      case NumberKind::symbol:
      case NumberKind::if_then_else:
      case NumberKind::convert:
      case NumberKind::square_root:
      case NumberKind::bit_cast:
      case NumberKind::absolute: break;
    }
    HS_CHECK(false);
  }

 private:
  [[nodiscard]] Expr size_of(NumberType type) const {
    if (type == NumberType::int64) return logic_.context().int_val("18446744073709551616");
    return logic_.number(guard::range_of(type).greatest - guard::range_of(type).least + 1);
  }

  [[nodiscard]] Expr lowered(const Expr& exact, int turns) const {
    const Expr next = exact - size_;
    return turns == 1 ? next : Expr(z3::ite(next <= greatest_, next, lowered(next, turns - 1)));
  }

  [[nodiscard]] Expr raised(const Expr& exact, int turns) const {
    const Expr next = exact + size_;
    return turns == 1 ? next : Expr(z3::ite(least_ <= next, next, raised(next, turns - 1)));
  }

  [[nodiscard]] Expr product(const Expr& a, const Expr& b) const {
    constexpr std::int64_t kSmallFactor = 8;
    const auto factor = literal_in(b);
    if (!factor || *factor > kSmallFactor || *factor < -kSmallFactor) return wrapped(a * b);
    return wrapped(b * a, static_cast<int>(std::abs(*factor) + 1) / 2);
  }

  /// Z3 divides so that the remainder is not negative, which rounds a dividend that is not negative towards zero.
  static Expr quotient(const Expr& a, const Expr& b) { return z3::ite(a >= 0, a / b, -((-a) / b)); }

  [[nodiscard]] Expr masked(const Expr& a, const Expr& mask) const {
    if (literal_in(mask) == -1 && is(unwrapped(a), a)) return a;
    const std::int64_t bits = literal_in(mask).value_or(-1);
    if (bits >= 0 && std::has_single_bit(static_cast<std::uint64_t>(bits) + 1))
      return z3::mod(a, (mask + 1).simplify());
    return value_of(bits_of(a) & bits_of(mask));
  }

  [[nodiscard]] Expr shifted_by(NumberKind kind, const Expr& a, unsigned distance) const {
    // Never the operand itself, which `unwrapped` could mistake for the result of a wrap.
    if (distance == 0) return a + 0;
    const Expr power = logic_.context().int_val(std::uint64_t{1} << distance);
    if (kind == NumberKind::shift_left) return product(a, power);
    return (kind == NumberKind::shift_right ? a : Expr(z3::ite(a < 0, a + size_, a))) / power;
  }

  [[nodiscard]] Expr shifted(NumberKind kind, const Expr& a, const Expr& distance) const {
    if (const auto known = literal_in(distance))
      return shifted_by(kind, a, static_cast<unsigned>(*known) % bits_);
    const Expr low = z3::mod(distance, static_cast<int>(bits_));
    Expr all = a;
    for (unsigned i = 1; i < bits_; ++i)
      all = z3::ite(low == static_cast<int>(i), shifted_by(kind, a, i), all);
    return all;
  }

  [[nodiscard]] Expr bits_of(const Expr& a) const { return z3::int2bv(bits_, a); }
  [[nodiscard]] Expr value_of(const Expr& bits) const {
    const Expr natural = z3::bv2int(bits, false);
    return z3::ite(natural <= greatest_, natural, natural - size_);
  }

  const Logic& logic_;
  unsigned bits_;
  Expr least_, greatest_, size_;
};

}  // namespace

Expr applied(const Logic& logic, NumberKind kind, NumberType width,
             const std::pair<Expr, Expr>& operands) {
  const auto& [a, b] = operands;
  const Expr result = Integers(logic, width).applied(kind, a, b);
  return a.is_numeral() && b.is_numeral() ? Expr(result.simplify()) : result;
}

Expr absolute(const Logic& logic, const Expr& a, NumberType width) {
  return logic.choose(logic.less(a, logic.number(0)),
                      applied(logic, NumberKind::subtract, width, {logic.number(0), a}), a);
}

Expr narrowed(const Logic& logic, const Expr& a, NumberType type) {
  if (type == NumberType::int64) return a;
  const Expr result = Integers(logic, type).wrapped(a);
  return a.is_numeral() ? Expr(result.simplify()) : result;
}

Expr unwrapped(const Expr& e) {
  if (kind_of(e) != Z3_OP_ITE || kind_of(e.arg(0)) != Z3_OP_LE || kind_of(e.arg(1)) != Z3_OP_ITE)
    return e;
  const Expr exact = e.arg(0).arg(0);
  const auto limit = literal_in(e.arg(0).arg(1));
  const bool is_wrapped = is(e.arg(1).arg(1), exact) && kind_of(e.arg(1).arg(0)) == Z3_OP_LE &&
                          kind_of(exact) != Z3_OP_UNINTERPRETED &&
                          (limit == guard::range_of(NumberType::int32).greatest ||
                           limit == guard::range_of(NumberType::int64).greatest);
  return is_wrapped ? exact : e;
}

}  // namespace heapsum::unfold
