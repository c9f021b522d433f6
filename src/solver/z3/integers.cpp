// SPDX-License-Identifier: Apache-2.0
#include <heapsum/solver/integers.hpp>

#include <string>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include <z3++.h>

#include <heapsum/base/address_space.hpp>
#include <heapsum/guard/walk.hpp>

namespace heapsum::solver {

/// Each term is a constant of its own. A query gets the definitions of those below it.
class IntegerRefuter::Session {
 public:
  Session(const guard::Terms& terms, unsigned effort)
      : terms_(terms), solver_(context_, z3::solver::simple()) {
    constexpr unsigned kCountOfEffort = 2'000;
    z3::params params(context_);
    params.set("rlimit", effort * kCountOfEffort);
    solver_.set(params);
  }

  guard::Answer ask(const std::vector<guard::Formula>& conjuncts) {
    solver_.push();
    std::unordered_set<guard::NodeRef, guard::NodeHash> done;
    std::vector<guard::NodeRef> stack;
    for (const guard::Formula f : conjuncts) {
      if (!f.is_constant())
        guard::post_order(
            terms_, {false, f.node()}, stack, [&](guard::NodeRef n) { return done.contains(n); },
            [&](guard::NodeRef n) {
              done.insert(n);
              define(n);
            });
      solver_.add(formula(f));
    }
    const z3::check_result result = solver_.check();
    solver_.pop();
    return result == z3::unsat ? guard::Answer::unsat
           : result == z3::sat ? guard::Answer::sat
                               : guard::Answer::unknown;
  }

 private:
  using Term = guard::NumberTerm;

  z3::expr integer(char kind, std::uint32_t index) {
    return context_.int_const((kind + std::to_string(index)).c_str());
  }
  z3::expr number(Term t) {
    return t.is_literal() ? context_.int_val(t.value()) : integer('n', t.node());
  }
  z3::expr formula(guard::Formula f) {
    if (f.is_constant()) return context_.bool_val(f.is_true());
    const z3::expr& node = formulas_.at(f.node());
    return f.negated() ? !node : node;
  }

  void define(guard::NodeRef n) {
    if (!n.is_number) {
      if (!formulas_.contains(n.index)) formulas_.emplace(n.index, atom_or_conjunction(n.index));
      return;
    }
    const Term t = terms_.number_term(n.index);
    if (t.is_float()) return;
    const guard::IntRange range = terms_.range(t);
    solver_.add(context_.int_val(range.least) <= number(t) &&
                number(t) <= context_.int_val(range.greatest));
    solver_.add(definition(t));
  }

  z3::expr atom_or_conjunction(std::uint32_t index) {
    const guard::FormulaNode node = terms_.node(index);
    if (node.kind == guard::FormulaKind::conjunction)
      return formula(node.left_child()) && formula(node.right_child());
    if (node.kind == guard::FormulaKind::pick) {
      // The last value stands for all beyond the others.
      const z3::expr choice = integer('c', node.a), value = context_.int_val(node.b);
      const bool is_last = node.b + 1 == terms_.values(guard::ChoiceId(node.a));
      return node.b == 0 && is_last ? context_.bool_val(true)
             : node.b == 0          ? choice <= value
             : is_last              ? choice >= value
                                    : choice == value;
    }
    if (!guard::compares(node.kind) || node.left.is_float())
      return context_.bool_const(("b" + std::to_string(index)).c_str());
    return node.kind == guard::FormulaKind::less ? number(node.left) < number(node.right)
                                                 : number(node.left) == number(node.right);
  }

  /// How many values the type has.
  z3::expr size_of(guard::NumberType type) {
    const guard::IntRange range = guard::range_of(type);
    return (context_.int_val(range.greatest) - context_.int_val(range.least) + 1).simplify();
  }

  /// The term is within its range, so these determine it.
  z3::expr wraps_once(Term t, const z3::expr& exact) {
    const z3::expr size = size_of(t.width());
    return number(t) == exact || number(t) == exact - size || number(t) == exact + size;
  }
  z3::expr wraps(Term t, const z3::expr& exact, guard::NumberType type) {
    return number(t) == exact - size_of(type) * integer('w', t.node());
  }
  z3::expr is_quotient(Term t, const z3::expr& dividend, const z3::expr& divisor) {
    return number(t) * divisor <= dividend && dividend < (number(t) + 1) * divisor;
  }

  z3::expr definition(Term t) {
    using enum guard::NumberKind;
    const guard::NumberNode& node = terms_.node(t);
    const guard::NumberKind kind = node.kind;
    if (kind == symbol || node.left.is_float()) return context_.bool_val(true);
    const z3::expr a = number(node.left), b = number(node.right);
    if (kind == add) return wraps_once(t, a + b);
    if (kind == subtract) return wraps_once(t, a - b);
    if (kind == absolute) return wraps_once(t, z3::ite(a < 0, -a, a));
    if (kind == if_then_else) return number(t) == z3::ite(formula(node.condition), a, b);
    if (kind == convert)
      return node.type == guard::NumberType::int64 ? number(t) == a : wraps(t, a, node.type);
    if (kind == multiply && (node.left.is_literal() || node.right.is_literal()))
      return wraps(t, a * b, t.width());
    if (!node.right.is_literal() || node.right.value() <= 0) return context_.bool_val(true);
    if (kind == divide)
      return z3::ite(a >= 0, is_quotient(t, a, b), number(t) * b >= a && a > (number(t) - 1) * b);
    if (kind == remainder)
      return a == b * integer('w', t.node()) + number(t) &&
             z3::ite(a >= 0, 0 <= number(t) && number(t) < b, -b < number(t) && number(t) <= 0);
    constexpr std::int64_t kWidth = 32;
    if (node.right.value() >= kWidth) return context_.bool_val(true);
    const z3::expr power = context_.int_val(std::int64_t{1} << node.right.value());
    if (kind == shift_left) return wraps(t, a * power, t.width());
    if (kind == shift_right) return is_quotient(t, a, power);
    if (kind == shift_unsigned)
      return is_quotient(t, z3::ite(a < 0, a + size_of(t.width()), a), power);
    return context_.bool_val(true);
  }

  const guard::Terms& terms_;
  z3::context context_{};
  z3::solver solver_;
  std::unordered_map<std::uint32_t, z3::expr> formulas_{};  // by node
};

IntegerRefuter::IntegerRefuter(const guard::Terms& terms, const Limits& limits)
    : terms_(terms), effort_(limits.effort) {}

IntegerRefuter::~IntegerRefuter() = default;

guard::Answer IntegerRefuter::ask(const guard::Path& path, guard::Formula goal) {
  // Z3 may end the process where it runs out of addresses.
  constexpr std::uint64_t kAddresses = 64U << 20U;
  if (address_space_left() < kAddresses) return guard::Answer::unknown;
  std::vector<guard::Formula> conjuncts = path.conjuncts();
  conjuncts.push_back(goal);
  try {
    if (!session_) session_ = std::make_unique<Session>(terms_, effort_);
    return session_->ask(conjuncts);
  } catch (const z3::exception&) {
    session_.reset();
    return guard::Answer::unknown;
  }
}

}  // namespace heapsum::solver
