// SPDX-License-Identifier: Apache-2.0
#include <heapsum/prover/prove.hpp>

#include <algorithm>
#include <map>
#include <memory>
#include <new>
#include <set>

#include "evaluator/evaluator.hpp"
#include "explanation.hpp"
#include "solver/bits.hpp"
#include "solver/houdini.hpp"

namespace heapsum::prover {

namespace {

/// Each evaluation may find more class initializers to run early.
std::unique_ptr<Evaluator> evaluated(const syntax::Program& program, const lower::JavaNames* java,
                                     Meter& meter, EarlyInitialisers& early) {
  constexpr int kMostSearches = 2;
  for (int round = 0;; ++round) {
    early.is_final |= round == kMostSearches;
    const std::size_t known = early.starts.size();
    auto evaluator = std::make_unique<Evaluator>(program, java, meter, early, Rules{});
    evaluator->run();
    if (evaluator->ran_initialiser_too_early())
      early = {.is_final = true};
    else if (early.starts.size() == known)
      return evaluator;
  }
}

/// Stops at a recursion that has lost its last measure, and returns its obligation. More work could not decide the method.
std::optional<Obligation> settle_guesses(const Evaluation& evaluation, Houdini& solver) {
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
  if (solver.find_invariants(evaluation.candidates, on_drop)) return {};
  return last->obligation;
}

/// `witness` must be possible if nothing is open.
Proof solved(const syntax::Program& program, Evaluator& evaluator, Term witness, Meter& meter) {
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
  if (const auto depth = settle_guesses(evaluation, solver)) return {kMayOverflow, {*depth}};
  const std::vector<bool> is_possible = solver.possible(
      conditions, [&](const Houdini::Model& model) { return evaluator.instances(model); });
  Proof proof{.by = explained(program, evaluation, solver)};
  // The proof with abstract models comes before any search, and has to be brief.
  const auto is_refuted = [&](Term when) {
    return !evaluator.has_abstract_models() &&
           is_refuted_on_bits(when, evaluator.numbers(), solver, meter);
  };
  for (std::size_t i = 0; const auto& [obligation, when] : cases)
    if (is_possible[i++] && !is_refuted(when)) proof.open.push_back(obligation);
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

/// The search tells whether any input is admitted, so the facts only have to be consistent.
Proof with_rounds(const syntax::Program& program, const Rules& rules, Meter& meter) {
  EarlyInitialisers none;
  Evaluator evaluator(program, nullptr, meter, none, rules);
  evaluator.run();
  Proof proof = solved(program, evaluator, kTrue, meter);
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
  return or_reason([&]() -> Proof {
    Meter meter(limits);
    EarlyInitialisers early;
    const std::unique_ptr<Evaluator> evaluator = evaluated(program, java, meter, early);
    std::set<syntax::ExprId> ends;
    for (const Evaluation::Reached& r : evaluator->result().obligations)
      if (r.obligation.kind == semantics::OutcomeKind::unsupported) ends.insert(r.at);
    if (has_more_code && has_more_code(ends)) return {"it needs more code"};
    return solved(program, *evaluator, evaluator->result().returns, meter);
  });
}

Proof prove_properties(const syntax::Program& program, const Rules& rules, const Limits& limits) {
  if (program.linker != nullptr) return {"the program is not complete"};
  Meter meter(limits);
  Rules now = rules;
  now.rounds = 0;
  const auto attempt = [&] { return with_rounds(program, now, meter); };
  const auto may_deepen = [](const auto& loop) { return !loop.second.is_specified; };
  Proof proof = or_reason(attempt);
  while (!proof.open.empty() && std::ranges::any_of(proof.by.loops, may_deepen) &&
         ++now.rounds <= rules.rounds) {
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
  return proof;
}

}  // namespace heapsum::prover
