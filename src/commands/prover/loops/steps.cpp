// SPDX-License-Identifier: Apache-2.0
// The evaluator's inductive steps that assume more than the guesses.
//
//   k-induction [donaldson]   base: k iterations from the entry      step: k iterations are assumed, and one more is checked
//   written invariants        base: from the entry to the cut        step: the code up to the cut is assumed, and the code from
//                                                                    there to the next cut is checked
//
// The *cut* is the call of ContractPrimitives::loop_head, which follows the assertions of the invariants. Assumed code neither
// fails nor leaves the loop: a run that does so there has done it in the base, or in the checked part of an earlier step.
#include <span>
#include <utility>

#include "evaluator/evaluator.hpp"

namespace heapsum::prover {

void Evaluator::pass_cut(State& s) {
  if (cuts_.empty() || cuts_.back().depth != stack_.size()) return;
  Cut& cut = cuts_.back();
  cut.passed = t_.either(cut.passed, m_.paths.reached(s));
  if (cut.until == Until::cut) s.is_dead = true;
}

/// Returns the condition under which the iteration reaches a cut.
Term Evaluator::iterate(State& s, const Body& body, Until until) {
  cuts_.push_back({stack_.size(), until});
  if (!s.is_dead) body(s);
  const Term passed = cuts_.back().passed;
  cuts_.pop_back();
  return passed;
}

void Evaluator::step_between_cuts(Step step, const Body& body, Term passed) {
  for (Evaluation::Reached& r : std::span(result_.obligations).subspan(step.since.obligations))
    r.when = t_.both(r.when, passed);
  for (Flight& f : std::span(flights_).subspan(step.since.flights))
    m_.paths.assume(f.state, passed);
  for (State* s : {&step.base, &step.back}) {
    iterate(*s, body, Until::cut);
    refuse(*s, {kTrue, "an iteration that does not pass its invariants"}, step.head);
  }
}

void Evaluator::step_after_iterations(Step step, const Body& body) {
  for (std::uint32_t i = 0; i < rules_.rounds; ++i) {
    result_.obligations.resize(step.since.obligations);
    flights_.resize(step.since.flights);
    for (Effects::Written& w : std::span(m_.effects.written).subspan(step.since.effects.written))
      w.when = kFalse;
    iterate(step.back, body, Until::head);
  }
  for (std::uint32_t i = 0; i < rules_.rounds; ++i) iterate(step.base, body, Until::head);
}

}  // namespace heapsum::prover
