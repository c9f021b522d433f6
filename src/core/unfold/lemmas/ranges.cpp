// SPDX-License-Identifier: Apache-2.0
#include "lemmas/ranges.hpp"

#include <algorithm>
#include <array>

#include <heapsum/semantics/machine.hpp>

namespace heapsum::unfold {
namespace {

/// A bound beyond this says little more than the type does.
constexpr std::int64_t kNoBound = std::int64_t{1} << 30;

struct CaseRange {
  bool is_possible = false;
  std::vector<std::int64_t> most{};  // of each quantity, and then of its negation
  bool operator==(const CaseRange&) const = default;
};
using Row = std::vector<std::vector<CaseRange>>;  // by recursion and case

Ranges::Measures measures_of(Logic& logic, RecursionId id) {
  constexpr std::size_t kMostFlags = 3, kMostRelated = 4;
  Ranges::Measures m{
      level_of(logic, id, arbitrary_arguments(logic, id)), arbitrary_results(logic, id), {}, {}};
  const Recursion& recursion = logic.plan.recursions[id];
  Exprs flags, numbers;
  const auto sort_in = [&](const Expr& e) {
    if (e.is_bool() && flags.size() < kMostFlags) flags.push_back(e);
    if (e.is_int()) numbers.push_back(e);
  };
  std::ranges::for_each(m.level.arguments, sort_in);
  for (std::size_t i = recursion.loop ? 1 : 0; i < m.results.size(); ++i)
    if (m.results[i].is_int()) numbers.push_back(m.results[i]);
  // An accumulator has no range of its own, but its distance from the result or from another argument has.
  const std::size_t related = numbers.size() <= kMostRelated ? numbers.size() : 0;
  for (const Expr& read : m.level.reads)
    if (is(read.arg(0), m.level.arguments[recursion.root])) sort_in(read);
  m.quantities = numbers;
  for (std::size_t i = 0; i < related; ++i)
    for (std::size_t j = 0; j < i; ++j) m.quantities.emplace_back(numbers[i] - numbers[j]);
  for (std::size_t i = 0, count = m.quantities.size(); i < count; ++i)
    m.quantities.emplace_back(-m.quantities[i]);

  if (const Expr is_good = is_valid(logic, id, m.results); !is(is_good, logic.yes))
    flags.insert(flags.begin(), is_good);
  for (std::size_t bits = 0; bits < std::size_t{1} << flags.size(); ++bits) {
    Exprs literals;
    for (std::size_t i = 0; i < flags.size(); ++i)
      literals.push_back((bits >> i & 1U) != 0 ? flags[i] : logic.negated(flags[i]));
    m.cases.push_back(logic.all(literals));
  }
  return m;
}

Expr bound_on(const Logic& logic, const Expr& quantity, std::int64_t most) {
  if (most >= kNoBound) return logic.yes;
  return kind_of(quantity) == Z3_OP_UMINUS ? logic.at_most(logic.number(-most), quantity.arg(0))
                                           : logic.at_most(quantity, logic.number(most));
}

Expr lemma_of(const Logic& logic, const Ranges::Measures& m, const std::vector<CaseRange>& ranges) {
  Exprs cases;
  for (std::size_t c = 0; c < ranges.size(); ++c) {
    Exprs bounds{logic.truth(ranges[c].is_possible)};
    for (std::size_t q = 0; q < ranges[c].most.size(); ++q)
      bounds.push_back(bound_on(logic, m.quantities[q], ranges[c].most[q]));
    cases.push_back(logic.implies(m.cases[c], logic.all(bounds)));
  }
  return logic.all(cases);
}

Expr instance_of(Logic& logic, const Expr& lemma, const Ranges::Measures& m,
                 const Level::Call& call, const Reader& read) {
  Rewriter rewriter(logic, read);
  rewriter.put(m.level.arguments, call.arguments);
  rewriter.put(m.results, call.results);
  return rewriter(lemma);
}

class Derivation {
 public:
  Derivation(Logic& logic, Facts& facts, const std::vector<Ranges::Measures>& measures)
      : logic_(logic), facts_(facts), measures_(measures) {
    Row& none = rows.emplace_back();
    for (const Ranges::Measures& m : measures) none.emplace_back(m.cases.size());
  }

  /// Adds the row for one level more. Returns false if it is the last one again, which then holds for any number.
  bool deepen() {
    Row row = rows.back();
    for (RecursionId id = 0; id < measures_.size(); ++id)
      in_each_case(id, rows.back(), [&](std::size_t c) { widen(id, c, row[id][c]); });
    rows.push_back(row);
    return row != rows[rows.size() - 2];
  }

  /// Keeps the bounds of the last row that are inductive.
  Row for_any_depth() {
    Row row = rows.back();
    for (Row before; before != row;) {
      before = row;
      for (RecursionId id = 0; id < measures_.size(); ++id)
        in_each_case(id, before, [&](std::size_t c) {
          CaseRange& range = row[id][c];
          if (!range.is_possible && facts_.check() != Answer::unsat) range = unbounded(id);
          for (std::size_t q = 0; q < range.most.size(); ++q)
            if (range.most[q] < kNoBound && may_exceed(measures_[id].quantities[q], range.most[q]))
              range.most[q] = kNoBound;
        });
    }
    return row;
  }

  /// Returns the operations that never overflow. The proof for one uses only the calls before it, which have ended normally.
  std::set<syntax::ExprId> exact_operations(RecursionId id) {
    const Scope scope(facts_);
    Level level{measures_[id].level.arguments};
    std::set<syntax::ExprId> proved, unproved;
    Hooks hooks = recording(logic_, level);
    hooks.may_wrap = [&](syntax::ExprId at, const Expr& overflows) {
      const Scope before(facts_);
      facts_.add(level.types(logic_, id));
      assume_calls(level, rows.back());
      (facts_.refutes(overflows) ? proved : unproved).insert(at);
      return true;
    };
    evaluated(logic_, hooks, id, level.arguments);
    for (const syntax::ExprId at : unproved) proved.erase(at);
    return proved;
  }

  std::vector<Row> rows;  // by the number of levels

 private:
  [[nodiscard]] CaseRange unbounded(RecursionId id) const {
    return {true, std::vector(measures_[id].quantities.size(), kNoBound)};
  }

  void assume_calls(const Level& level, const Row& of_calls) {
    for (const Level::Call& call : level.calls) {
      const Ranges::Measures& callee = measures_[call.recursion];
      const Expr lemma = lemma_of(logic_, callee, of_calls[call.recursion]);
      facts_.add(logic_.implies(call.guard, instance_of(logic_, lemma, callee, call, {})));
    }
  }

  template <typename Ask>
  void in_each_case(RecursionId id, const Row& of_calls, const Ask& ask) {
    const Ranges::Measures& m = measures_[id];
    const Scope of_level(facts_);
    facts_.add(m.level.types(logic_, id));
    facts_.add(m.level.ends_normally(logic_));
    for (std::size_t i = 0; i < m.results.size(); ++i)
      facts_.add(logic_.same(m.results[i], m.level.results[i]));
    assume_calls(m.level, of_calls);
    for (std::size_t c = 0; c < m.cases.size(); ++c) {
      const Scope of_case(facts_);
      facts_.add(m.cases[c]);
      ask(c);
    }
  }

  /// A range only grows with the levels.
  void widen(RecursionId id, std::size_t c, CaseRange& range) {
    const bool is_new = !range.is_possible;
    if (is_new && facts_.check() == Answer::unsat) return;
    if (is_new) range = unbounded(id);
    for (std::size_t q = 0; q < range.most.size(); ++q) {
      const Expr& quantity = measures_[id].quantities[q];
      if (is_new ? !may_exceed(quantity, kNoBound - 1) : range.most[q] < kNoBound)
        range.most[q] = greatest(quantity, is_new ? 0 : expected(id, c, q));
    }
  }

  /// Heights grow by equal steps, and sizes by an equal factor.
  [[nodiscard]] std::int64_t expected(RecursionId id, std::size_t c, std::size_t q) const {
    std::array<std::int64_t, 3> last{};
    for (std::size_t i = 0; i < last.size(); ++i) {
      const CaseRange& range = rows[rows.size() - 1 - std::min(i, rows.size() - 1)][id][c];
      last[i] = range.is_possible ? range.most[q] : last[i - 1];
    }
    const std::int64_t step = last[0] - last[1], before = last[1] - last[2];
    return std::min(kNoBound - 1, last[0] + (before > 0 ? step * step / before : step));
  }

  /// Searches outwards from the guess, and then by halves.
  std::int64_t greatest(const Expr& quantity, std::int64_t guess) {
    const bool is_above = may_exceed(quantity, guess);
    std::int64_t exceeded = guess, kept = guess;
    for (std::int64_t step = 1; true; step *= 2) {
      const std::int64_t probe =
          std::clamp(is_above ? guess + step : guess - step, -kNoBound, kNoBound);
      const bool is_exceeded =
          probe == -kNoBound || (probe != kNoBound && may_exceed(quantity, probe));
      (is_exceeded ? exceeded : kept) = probe;
      if (is_exceeded != is_above) break;
    }
    while (kept - exceeded > 1) {
      const std::int64_t middle = exceeded + (kept - exceeded) / 2;
      (may_exceed(quantity, middle) ? exceeded : kept) = middle;
    }
    return kept;
  }

  bool may_exceed(const Expr& quantity, std::int64_t most) {
    return !facts_.refutes(logic_.negated(bound_on(logic_, quantity, most)));
  }

  Logic& logic_;
  Facts& facts_;
  const std::vector<Ranges::Measures>& measures_;
};

}  // namespace

/// The last row holds for any number of levels, unless there is one for each number up to the bound.
struct Ranges::Table {
  std::vector<Row> rows;
  std::vector<std::set<syntax::ExprId>> exact_operations;  // by recursion
};

Ranges::Ranges(Logic& logic, const Limits& limits, Costs& costs, std::shared_ptr<const Table> known)
    : logic_(logic), table_(std::move(known)) {
  constexpr std::uint32_t kMostRows = 64, kRowsWithoutBound = 4;
  for (RecursionId id = 0; id < logic.plan.recursions.size(); ++id)
    measures_.push_back(measures_of(logic, id));
  if (table_) return;
  Facts facts(logic, limits, costs);
  Derivation derivation(logic, facts, measures_);
  const std::uint32_t rows = limits.levels == semantics::kUnbounded
                                 ? kRowsWithoutBound
                                 : std::min(limits.levels, kMostRows);
  bool grows = true;
  for (std::uint32_t levels = 1; grows && levels <= rows; ++levels) grows = derivation.deepen();
  if (grows && rows < limits.levels) derivation.rows.push_back(derivation.for_any_depth());
  Table table{derivation.rows, {}};
  for (RecursionId id = 0; id < measures_.size(); ++id)
    table.exact_operations.push_back(derivation.exact_operations(id));
  table_ = std::make_shared<const Table>(std::move(table));
}

bool Ranges::may_wrap(RecursionId recursion, syntax::ExprId operation) const {
  return !table_->exact_operations[recursion].contains(operation);
}

// UNFOLD unfold/prune                                        ours
//   from   (λ f a… n v)                   a call that waits
//   to     ρ = ⋀ (case ⇒ lo ≤ q ≤ hi)     over the cases and quantities of f, as proved for k + 1 − n levels
Expr Ranges::of(const Level::Call& call, std::uint32_t levels, const Reader& read) {
  const std::size_t row = std::min<std::size_t>(levels, table_->rows.size() - 1);
  const Measures& m = measures_[call.recursion];
  auto lemma = lemmas_.find({call.recursion, row});
  if (lemma == lemmas_.end())
    lemma = lemmas_
                .emplace(std::pair(call.recursion, row),
                         lemma_of(logic_, m, table_->rows[row][call.recursion]))
                .first;
  return instance_of(logic_, lemma->second, m, call, read);
}

}  // namespace heapsum::unfold
