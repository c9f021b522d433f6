// SPDX-License-Identifier: Apache-2.0
#include "z3/integer_core.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <unordered_set>
#include <utility>

#include <heapsum/base/address_space.hpp>
#include <heapsum/base/check.hpp>
#include <heapsum/solver/z3_solvers.hpp>
#include <heapsum/solver/z3_steps.hpp>

#include "limits.hpp"
#include "support.hpp"
#include "z3/context.hpp"
#include "z3/integer_translation.hpp"

namespace heapsum::solver {

class IntegerCore::Session {
 public:
  Session(const guard::Terms& terms, unsigned effort, SharedContext* shared)
      : terms_(terms),
        owned_(context_of(shared)),
        translator_(terms, *context_),
        solver_(Z3Solvers::incremental(*context_)),
        effort_(effort) {
    constexpr unsigned kPlainSimplex = 2;  // faster than the default on queries this small
    z3::params params(*context_);
    params.set("rlimit", effort * kCountOfEffort);
    params.set("auto_config", false);
    params.set("arith.solver", kPlainSimplex);
    params.set("arith.propagate_eqs", false);
    solver_.set(params);
  }

  enum class Sums : std::uint8_t { wrap, exact };

  Found solve(const Question& q, std::span<const Bound> bounds, std::vector<guard::Formula>* core,
              Sums sums, unsigned effort = kEffortOfTry) {
    const std::vector<guard::NumberTerm> integers = translator_.add(q.sent);
    allow_for(integers, sums, effort);
    solver_.push();
    Symbols symbols = define(integers, sums);
    for (const Unknown u : q.unknowns)
      if (const z3::expr* other = translator_.integer_of(u)) symbols.emplace(u, *other);
    for (const Bound& b : bounds)
      if (const auto symbol = symbols.find(b.unknown); symbol != symbols.end())
        solver_.add((*context_).int_val(b.lo) <= symbol->second &&
                    symbol->second <= (*context_).int_val(b.hi));
    z3::expr_vector assumed(*context_);
    for (const guard::Formula f : q.sent)
      core != nullptr ? assumed.push_back(translator_.formula(f))
                      : solver_.add(translator_.formula(f));
    const z3::check_result result = solver_.check(assumed);
    Found found{guard::Answer::unknown, {}, {}};
    if (result == z3::unknown) found.reason = kTooMuchWork;
    if (result == z3::unsat) found.answer = guard::Answer::unsat;
    if (result == z3::unsat && core != nullptr) *core = core_of(q.sent);
    if (result == z3::sat) found = {guard::Answer::sat, values_of(q.unknowns, symbols), {}};
    solver_.pop();
    return found;
  }

  [[nodiscard]] std::uint64_t steps() const { return z3_steps(solver_); }

 private:
  using Symbols = std::map<Unknown, z3::expr>;
  static constexpr unsigned kCountOfEffort = 2'000;

  /// A division by an unknown is the costliest circuit, so a try that may spare Z3 one is worth more effort. Without overflow
  /// there is little search, so the effort may grow with the query.
  void allow_for(std::span<const guard::NumberTerm> integers, Sums sums, unsigned effort) {
    constexpr unsigned kTimesForDivider = 8, kTermsOfTry = 20;
    const bool has_divider = std::ranges::any_of(integers, [&](guard::NumberTerm t) {
      using enum guard::NumberKind;
      const guard::NumberNode& n = terms_.node(t);
      return (n.kind == divide || n.kind == remainder) && !n.right.is_literal();
    });
    unsigned times = has_divider ? kTimesForDivider : 1;
    if (sums == Sums::exact) times = 1 + static_cast<unsigned>(integers.size()) / kTermsOfTry;
    times = std::max(times, effort / kEffortOfTry);
    if (effort_ == kEffortOfTry && std::exchange(times_, times) != times)
      solver_.set("rlimit", effort_ * kCountOfEffort * times);
  }

  Symbols define(std::span<const guard::NumberTerm> integers, Sums sums) {
    Symbols symbols;
    for (const guard::NumberTerm t : integers) {
      solver_.add(sums == Sums::wrap ? translator_.definition(t)
                                     : translator_.definition_without_overflow(t));
      if (const auto unknown = unknown_at(terms_, {true, t.node()}))
        symbols.emplace(*unknown, translator_.number(t));
    }
    return symbols;
  }

  std::vector<guard::Formula> core_of(std::span<const guard::Formula> formulas) {
    std::unordered_set<unsigned> ids;
    for (const z3::expr& assumption : solver_.unsat_core()) ids.insert(assumption.id());
    std::vector<guard::Formula> core;
    std::ranges::copy_if(formulas, std::back_inserter(core), [&](guard::Formula f) {
      return ids.contains(translator_.formula(f).id());
    });
    HS_CHECK(!core.empty() && core.size() >= ids.size());
    return core;
  }

  std::vector<std::int64_t> values_of(std::span<const Unknown> unknowns, const Symbols& symbols) {
    const z3::model model = solver_.get_model();
    std::vector<std::int64_t> values;
    for (const Unknown u : unknowns) {
      const auto symbol = symbols.find(u);
      values.push_back(
          symbol == symbols.end() ? 0 : model.eval(symbol->second, true).get_numeral_int64());
      if (u.kind() == UnknownKind::choice)
        values.back() = std::clamp<std::int64_t>(values.back(), 0,
                                                 terms_.values(guard::ChoiceId(u.index())) - 1);
    }
    return values;
  }

  const guard::Terms& terms_;
  std::shared_ptr<Context> owned_;
  Context& context_ = *owned_;
  IntegerTranslator translator_;
  z3::solver solver_;
  unsigned effort_;
  unsigned times_ = 1;  // the effort, in the last query
};

IntegerCore::IntegerCore(const guard::Terms& terms, unsigned effort, SharedContext* shared,
                         std::uint64_t* counted_work)
    : terms_(terms), effort_(effort), shared_(shared), long_queries_(counted_work) {}

IntegerCore::~IntegerCore() = default;

Found IntegerCore::solve(const Question& q, std::span<const Bound> bounds,
                         std::vector<guard::Formula>* core, unsigned effort) {
  return in_session(
      [&](Session& s) { return s.solve(q, bounds, core, Session::Sums::wrap, effort); });
}

Found IntegerCore::solve_without_overflow(const Question& q, std::span<const Bound> bounds) {
  Found found =
      in_session([&](Session& s) { return s.solve(q, bounds, nullptr, Session::Sums::exact); });
  if (found.answer == guard::Answer::unsat) found.answer = guard::Answer::unknown;
  return found;
}

Found IntegerCore::in_session(const std::function<Found(Session&)>& ask) {
  if (address_space_left() < kRoomForContext) return {guard::Answer::unknown, {}, {}};
  // An exception leaves the session half done, and ends it.
  std::unique_ptr<Session> session = std::move(session_);
  try {
    if (!session) session = std::make_unique<Session>(terms_, effort_, shared_);
    const std::uint64_t before = session->steps();
    Found found = ask(*session);
    long_queries_.charge(session->steps() - before);
    session_ = std::move(session);
    return found;
  } catch (const z3::exception& e) {
    return {guard::Answer::unknown, {}, e.msg()};
  }
}

}  // namespace heapsum::solver
