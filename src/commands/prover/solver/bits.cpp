// SPDX-License-Identifier: Apache-2.0
#include "bits.hpp"

#include <algorithm>
#include <bit>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include <heapsum/guard/formula.hpp>
#include <heapsum/semantics/numbers.hpp>
#include <heapsum/semantics/operators.hpp>
#include <heapsum/solver/chain.hpp>

namespace heapsum::prover {

namespace {

class BitTranslation {
 public:
  using Formula = guard::Formula;
  using Number = guard::NumberTerm;
  using Width = guard::NumberType;

  BitTranslation(const Numbers& numbers, guard::Terms& to)
      : numbers_(numbers), t_(numbers.terms()), to_(to) {}

  Formula conjunction(const std::vector<Term>& formulas) {
    for (const Term f : formulas) require(truth(f));
    return all_;
  }

 private:
  void require(Formula f) { all_ = to_.both(all_, f); }
  [[nodiscard]] bool fits(Term t, Range range) const {
    return range.low <= t_[t].sort.range.low && t_[t].sort.range.high <= range.high;
  }
  [[nodiscard]] Width width_of(Term t) const {
    return fits(t, kInts) ? Width::int32 : Width::int64;
  }
  static Width width_of(syntax::Type::Kind kind) {
    return guard::width_of(semantics::number_type(kind));
  }
  static Number constant(Wide n, Width width) {
    return guard::literal_of(
        width, width == Width::int32 ? static_cast<std::int32_t>(n) : static_cast<std::int64_t>(n));
  }
  Number resized(Number n, Width width) { return n.width() == width ? n : to_.convert(n, width); }
  Formula any_truth() { return to_.symbol(guard::BoolSymbol(bools_++)); }

  Formula truth(Term t) {
    if (const auto at = truths_.find(t); at != truths_.end()) return at->second;
    return truths_[t] = new_truth(t_[t]);
  }

  Formula new_truth(const Node& n) {
    const Term a = n.operands[0], b = n.operands[1];
    if (n.op == Op::truth) return guard::constant(n.constant == 1);
    if (n.op == Op::negation) return !truth(a);
    if (n.op == Op::conjunction) {
      const Formula first = truth(a);
      return to_.both(first, truth(b));
    }
    if (const Numbers::Operation* op = numbers_.operation_of(n)) {
      const Number x = number(a, width_of(op->from)), y = number(b, width_of(op->from));
      if (op->family == Numbers::Family::equality) return to_.equal(x, y);
      return semantics::compared(to_, {static_cast<syntax::CompareOp>(op->code), {}, {}}, x, y);
    }
    if ((n.op != Op::equal && n.op != Op::at_most) || !fits(a, kLongs) || !fits(b, kLongs))
      return any_truth();
    const Width width = std::max(width_of(a), width_of(b));
    const Number x = number(a, width), y = number(b, width);
    return n.op == Op::equal ? to_.equal(x, y) : to_.less_equal(x, y);
  }

  /// Returns the low bits of the term, or the float that it stands for.
  Number number(Term t, Width width) {
    if (const auto at = values_.find({t, width}); at != values_.end()) return at->second;
    return values_[{t, width}] = new_number(t, width);
  }

  Number new_number(Term t, Width width) {
    const Node n = t_[t];
    if (t_.is_constant(t)) return constant(n.constant, width);
    const bool is_whole = n.op == Op::apply || n.op == Op::floor || fits(t, kInts);
    if (!is_float(width) && width != width_of(t) && is_whole)
      return resized(number(t, width_of(t)), width);
    if (n.op == Op::choice) {
      const Number first = number(n.operands[1], width), second = number(n.operands[2], width);
      return first == second ? first : to_.if_then_else(truth(n.operands[0]), first, second);
    }
    if (const Numbers::Operation* op = numbers_.operation_of(n);
        op != nullptr && is_typed(n, *op, width))
      return computed(n, *op);
    if (is_float(width) || n.op == Op::apply) return any_number(t, width);
    if (n.op == Op::floor) return resized(floor(t), width);
    const Number first = number(n.operands[0], width);
    return n.op == Op::sum ? to_.add(first, number(n.operands[1], width))
                           : to_.multiply(first, constant(n.constant, width));
  }

  [[nodiscard]] bool is_typed(const Node& n, const Numbers::Operation& op, Width width) const {
    return width_of(op.to) == width && std::ranges::all_of(n.operands, [&](Term t) {
             return t == kNoTerm || fits(t, range_of({op.from}));
           });
  }

  Number computed(const Node& n, const Numbers::Operation& op) {
    const Number a = number(n.operands[0], width_of(op.from));
    if (op.family == Numbers::Family::conversion)
      return semantics::computed(to_, syntax::Convert{op.to, {}}, a);
    if (op.family == Numbers::Family::unary)
      return semantics::computed(to_, syntax::Unary{static_cast<syntax::UnaryOp>(op.code), {}}, a);
    const syntax::Arithmetic e{static_cast<syntax::ArithmeticOp>(op.code), {}, {}};
    const Number b = number(n.operands[1], a.width());
    if (a.is_float() || !semantics::divides(e.op)) return semantics::computed(to_, e, a, b);
    const Formula is_zero = to_.equal(b, literal_like(b, 0));
    return semantics::quotient(to_, e, a, to_.if_then_else(is_zero, literal_like(b, 1), b));
  }

  Number floor(Term t) {
    const Term of = t_[t].operands[0];
    const Wide by = t_[t].constant;
    const auto bits = static_cast<std::uint64_t>(by);
    const bool is_shift = by <= UINT64_MAX && std::has_single_bit(bits);
    const Width width = by > kInts.high ? Width::int64 : width_of(of);
    const Number distance = constant(std::countr_zero(bits), width);
    if (is_shift && fits(of, {0, UINT64_MAX}))
      return to_.shift_unsigned(number(of, width), distance);
    if (!fits(of, kLongs) || (!is_shift && by > kLongs.high)) return any_number(t, width_of(t));
    const Number a = number(of, width), b = constant(by, width);
    if (is_shift) return to_.shift_right(a, distance);
    const Number cut = to_.divide(a, b), lower = to_.subtract(cut, constant(1, width));
    return to_.if_then_else(to_.less(to_.remainder(a, b), constant(0, width)), lower, cut);
  }

  Number any_number(Term t, Width width) {
    const Number n = to_.symbol(guard::NumberSymbol(symbols_++), width);
    if (is_float(width) || !fits(t, kLongs)) return n;
    const Sort sort = t_[t].sort;
    require(to_.less_equal(constant(sort.range.low, width), n));
    require(to_.less_equal(n, constant(sort.range.high, width)));
    if (sort.is_nonzero) require(!to_.equal(n, constant(0, width)));
    return n;
  }

  const Numbers& numbers_;
  const Terms& t_;
  guard::Terms& to_;
  std::map<Term, Formula> truths_{};
  std::map<std::pair<Term, Width>, Number> values_{};
  std::size_t bools_ = 0, symbols_ = 0;
  Formula all_ = guard::yes();
};

/// Returns the condition and the facts about its terms; nothing if a query would be of no use.
std::vector<Term> with_facts(Term condition, const Numbers& numbers, const Houdini& invariants) {
  constexpr std::size_t kMostTerms = 2000;  // the translation recurses
  std::vector<Term> all{condition}, waiting{condition};
  std::set<Term> seen{kNoTerm};
  bool has_operation = false;
  while (!waiting.empty() && seen.size() < kMostTerms) {
    const Term t = waiting.back();
    waiting.pop_back();
    if (!seen.insert(t).second) continue;
    const Node n = numbers.terms()[t];
    waiting.insert(waiting.end(), n.operands.begin(), n.operands.end());
    has_operation |= numbers.operation_of(n) != nullptr;
    for (const Fact& fact : numbers.terms().facts_of(t))
      if (invariants.holds(fact.guess)) waiting.push_back(all.emplace_back(fact.formula));
  }
  return has_operation && waiting.empty() ? all : std::vector<Term>{};
}

}  // namespace

bool is_refuted_on_bits(Term condition, const Numbers& numbers, const Houdini& invariants,
                        Meter& meter) {
  const Budget budget = meter.budget_of_bits();
  if (budget.is_over()) return false;
  const std::vector<Term> formulas = with_facts(condition, numbers, invariants);
  if (formulas.empty()) return false;
  guard::Terms terms;
  const guard::Formula goal = BitTranslation(numbers, terms).conjunction(formulas);
  return !solver::make_chain(terms, {{solver::kBriefEffort, budget}})->ask({}, goal).may_hold();
}

}  // namespace heapsum::prover
