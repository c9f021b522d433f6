// SPDX-License-Identifier: Apache-2.0
#include <heapsum/prover/prove.hpp>

#include <algorithm>
#include <map>
#include <memory>
#include <new>
#include <set>

#include "evaluator/evaluator.hpp"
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
    auto evaluator = std::make_unique<Evaluator>(program, java, meter, early);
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

Proof solved(const Evaluation& evaluation, Terms& terms, Meter& meter) {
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
  conditions.push_back(evaluation.returns);
  Houdini solver(terms, meter);
  if (const auto depth = settle_guesses(evaluation, solver))
    return {"a recursion may overflow the stack", {*depth}};
  const std::vector<bool> is_possible = solver.possible(conditions);
  const std::set loops(evaluation.loops.begin(), evaluation.loops.end());
  Proof proof{.loops = static_cast<std::uint32_t>(loops.size())};
  for (std::size_t i = 0; const auto& [obligation, when] : cases)
    if (is_possible[i++]) proof.open.push_back(obligation);
  // This would also be the sign of contradictory facts.
  if (proof.open.empty() && !is_possible.back()) return {"no run of it ends"};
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
  try {
    Meter meter(limits);
    EarlyInitialisers early;
    const std::unique_ptr<Evaluator> evaluator = evaluated(program, java, meter, early);
    std::set<syntax::ExprId> ends;
    for (const Evaluation::Reached& r : evaluator->result().obligations)
      if (r.obligation.kind == semantics::OutcomeKind::unsupported) ends.insert(r.at);
    if (has_more_code && has_more_code(ends)) return {"it needs more code"};
    return solved(evaluator->result(), evaluator->terms(), meter);
  } catch (const GiveUp& stop) {
    return {stop.why};
  } catch (const std::bad_alloc&) {
    return {"memory ran out"};
  }
}

}  // namespace heapsum::prover
