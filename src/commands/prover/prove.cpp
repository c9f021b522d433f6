// SPDX-License-Identifier: Apache-2.0
#include <heapsum/prover/prove.hpp>

#include <algorithm>
#include <map>
#include <memory>
#include <new>
#include <set>

#include "evaluator/evaluator.hpp"
#include "explanation.hpp"
#include "formulas/small_factors.hpp"
#include "solver/bits.hpp"
#include "solver/houdini.hpp"

namespace heapsum::prover {

namespace {

/// Each evaluation may find more class initializers to run early.
std::unique_ptr<Evaluator> evaluated(const syntax::Program& program, const lower::JavaNames* java,
                                     Meter& meter, EarlyInitialisers& early, ExitRule rule) {
  constexpr int kMostSearches = 2;
  for (int round = 0;; ++round) {
    early.is_final |= round == kMostSearches;
    const std::size_t known = early.starts.size();
    auto evaluator = std::make_unique<Evaluator>(program, java, meter, early, Rules{});
    evaluator->run(rule);
    if (evaluator->ran_initialiser_too_early())
      early = {.is_final = true};
    else if (early.starts.size() == known)
      return evaluator;
  }
}

enum class Guesses : std::uint8_t { all, without_regions };

/// Stops at a recursion that has lost its last measure, and returns its obligation. More work could not decide the method.
std::optional<Obligation> settle_guesses(const Evaluation& evaluation, Guesses guesses,
                                         Houdini& solver) {
  std::map<Term, const Evaluation::Reached*> depths;  // by the measures that are left
  for (const Evaluation::Reached& r : evaluation.obligations)
    for (const Term measure : r.measures) depths.emplace(measure, &r);
  const Evaluation::Reached* last = nullptr;
  const auto on_drop = [&](Term guess) {
    const auto dropped = depths.extract(guess);
    if (dropped.empty()) return true;
    last = dropped.mapped();
    return std::ranges::any_of(last->measures, [&](Term m) { return depths.contains(m); });
  };
  std::vector<Candidate> tried;
  for (const Candidate& c : evaluation.candidates) {
    if (c.is_of_region && guesses == Guesses::without_regions)
      solver.drop(c.active);
    else
      tried.push_back(c);
  }
  if (solver.find_invariants(tried, on_drop)) return {};
  return last->obligation;
}

/// The queries that follow Houdini.
struct FinalQueries {
  Evaluator& evaluator;
  Houdini& solver;
  Meter& meter;

  [[nodiscard]] std::vector<bool> possible(const std::vector<Term>& conditions) const {
    if (!evaluator.has_quantifiers()) return solver.possible(conditions, {});
    return solver.possible(conditions,
                           [&](const Houdini::Model& model) { return evaluator.instances(model); });
  }
  /// The proof with abstract models comes before any search, and has to be brief.
  [[nodiscard]] bool is_refuted(Term when) const {
    return !evaluator.has_abstract_models() &&
           (is_refuted_by_small_factors(when) ||
            is_refuted_on_bits(when, evaluator.numbers(), solver, meter));
  }
  [[nodiscard]] bool is_refuted_by_small_factors(Term when) const {
    const Term facts = facts_of_small_factors(when, evaluator.numbers(), evaluator.terms());
    if (facts == kTrue) return false;
    const Meter::SecondTry second(meter);
    try {
      return meter.solver_work() > 0 &&
             !solver.possible({evaluator.terms().both(when, facts)}, {})[0];
    } catch (const GiveUp&) {
      meter.check_time();
      return false;
    }
  }
  [[nodiscard]] bool is_impossible(Term when) const {
    return !possible({when})[0] || is_refuted(when);
  }
};

/// Returns the obligations that stay open with the lemmas. A lack of work here must not cost what is proved without them.
std::vector<Obligation> open_with_lemmas(const std::vector<Obligation>& open,
                                         const std::map<Obligation, Term>& cases,
                                         const FinalQueries& queries) {
  try {
    bool has_new_fact = false;
    for (const Evaluation::Lemma& lemma : std::vector(queries.evaluator.result().lemmas)) {
      if (!queries.is_impossible(lemma.broken)) continue;
      queries.evaluator.terms().add_fact(lemma.claim, {lemma.claim});
      has_new_fact = true;
    }
    std::vector<Obligation> left = open;
    if (has_new_fact)
      std::erase_if(left, [&](const Obligation& o) { return queries.is_impossible(cases.at(o)); });
    return left;
  } catch (const GiveUp&) {
    queries.meter.check_time();
    return open;
  }
}

/// `witness` must be possible if nothing is open.
Proof solved(const syntax::Program& program, Evaluator& evaluator, Term witness, Meter& meter,
             Guesses guesses = Guesses::all) {
  const Evaluation& evaluation = evaluator.result();
  Terms& terms = evaluator.terms();
  constexpr std::size_t kMostCandidates = 4000;
  if (static_cast<Wide>(terms.size()) >= kGap / 2) throw GiveUp{"the formula is too large"};
  if (evaluation.candidates.size() > kMostCandidates) throw GiveUp{"there are too many loops"};
  std::map<Obligation, Term> cases;
  for (const Evaluation::Reached& r : evaluation.obligations) {
    Term& when = cases.try_emplace(r.obligation, kFalse).first->second;
    when = terms.either(when, r.when);
  }
  std::vector<Term> conditions;
  conditions.reserve(cases.size() + 1);
  for (const auto& [obligation, when] : cases) conditions.push_back(when);
  conditions.push_back(witness);
  Houdini solver(terms, meter);
  if (const auto depth = settle_guesses(evaluation, guesses, solver))
    return {kMayOverflow, {*depth}};
  const FinalQueries queries{evaluator, solver, meter};
  const std::vector<bool> is_possible = queries.possible(conditions);
  Proof proof{.by = explained(program, evaluation, solver)};
  for (std::size_t i = 0; const auto& [obligation, when] : cases)
    if (is_possible[i++] && !queries.is_refuted(when)) proof.open.push_back(obligation);
  if (!proof.open.empty()) proof.open = open_with_lemmas(proof.open, cases, queries);
  // This would also be the sign of contradictory facts.
  if (proof.open.empty() && !is_possible.back()) return {"no run of it ends"};
  return proof;
}

Proof or_reason(const std::function<Proof()>& attempt) {
  try {
    return attempt();
  } catch (const GiveUp& stop) {
    return {stop.why};
  } catch (const std::bad_alloc&) {
    return {"memory ran out"};
  }
}

Proof with_exits_on_demand(const std::function<Proof(ExitRule)>& attempt) {
  Proof proof = attempt(ExitRule::refuse);
  const auto is_exit = [](const Obligation& o) { return o.what == kRefusedExit; };
  return std::ranges::any_of(proof.open, is_exit) ? attempt(ExitRule::summarise) : proof;
}

/// The guesses about regions take most of the work for code that relinks a structure, and such code seldom needs them.
Proof solved_within_work(const syntax::Program& program, Evaluator& evaluator, Meter& meter) {
  try {
    return solved(program, evaluator, kTrue, meter);
  } catch (const GiveUp&) {
    if (meter.solver_work() > 0 ||
        std::ranges::none_of(evaluator.result().candidates, &Candidate::is_of_region))
      throw;
  }
  const Meter::SecondTry second(meter);
  return solved(program, evaluator, kTrue, meter, Guesses::without_regions);
}

/// The search tells whether any input is admitted, so the facts only have to be consistent.
Proof with_rounds(const syntax::Program& program, const Rules& rules, Meter& meter) {
  Proof proof = with_exits_on_demand([&](ExitRule rule) {
    EarlyInitialisers none;
    Evaluator evaluator(program, nullptr, meter, none, rules);
    evaluator.run(rule);
    return solved_within_work(program, evaluator, meter);
  });
  for (const Obligation& o : proof.open)
    if (o.kind == semantics::OutcomeKind::unsupported) return {"it has no rule for " + o.what, {o}};
  return proof;
}

}  // namespace

std::string name_of_error(semantics::OutcomeKind kind) {
  using enum semantics::OutcomeKind;
  static const std::map<semantics::OutcomeKind, std::string> kNames{
      {null_dereference, "NullPointerException"},
      {class_cast, "ClassCastException"},
      {division_by_zero, "ArithmeticException"},
      {negative_size, "NegativeArraySizeException"},
      {index_out_of_bounds, "ArrayIndexOutOfBoundsException"},
      {array_store, "ArrayStoreException"},
      {assertion_failure, "AssertionError"}};
  const auto at = kNames.find(kind);
  return at == kNames.end() ? std::string(word(kind)) : at->second;
}

Proof prove(const syntax::Program& program, const lower::JavaNames* java, const Limits& limits,
            const HasMoreCode& has_more_code) {
  if (program.linker != nullptr) return {"the program is not complete"};
  if (java != nullptr && !java->abstract_models) return {"the program has no abstract models"};
  if (java != nullptr && !java->abstract_models->refusal.empty())
    return {java->abstract_models->refusal};
  Meter meter(limits);
  const auto attempt = [&](ExitRule rule) -> Proof {
    EarlyInitialisers early;
    const std::unique_ptr<Evaluator> evaluator = evaluated(program, java, meter, early, rule);
    std::set<syntax::ExprId> ends;
    for (const Evaluation::Reached& r : evaluator->result().obligations)
      if (r.obligation.kind == semantics::OutcomeKind::unsupported) ends.insert(r.at);
    if (has_more_code && has_more_code(ends)) return {"it needs more code"};
    return solved(program, *evaluator, evaluator->result().returns, meter);
  };
  Proof proof = or_reason([&] { return with_exits_on_demand(attempt); });
  proof.exhausted = meter.exhausted();
  return proof;
}

Proof prove_properties(const syntax::Program& program, const Rules& rules, const Limits& limits) {
  if (program.linker != nullptr) return {"the program is not complete"};
  Meter meter(limits);
  Rules now = rules;
  now.rounds = 0;
  const auto attempt = [&] { return with_rounds(program, now, meter); };
  const auto may_deepen = [](const auto& loop) { return !loop.second.is_specified; };
  Proof proof = or_reason(attempt);
  while (!proof.open.empty() && meter.solver_work() > 0 &&
         std::ranges::any_of(proof.by.loops, may_deepen) && ++now.rounds <= rules.rounds) {
    Proof deeper = or_reason(attempt);
    if (deeper.why_not) break;
    // Two evaluations may know the class of one exception with different precision.
    const auto is_proved = [&](const Obligation& o) {
      return std::ranges::none_of(deeper.open, [&](const Obligation& other) {
        return other.kind == o.kind && other.where == o.where;
      });
    };
    if (std::erase_if(proof.open, is_proved) > 0) proof.by = std::move(deeper.by);
  }
  proof.exhausted = meter.exhausted();
  return proof;
}

}  // namespace heapsum::prover
