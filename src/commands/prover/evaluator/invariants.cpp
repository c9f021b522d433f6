// SPDX-License-Identifier: Apache-2.0
// The invariants of --keeps, as semantics/invariants.hpp has them. An assumed one that fails excludes the input. An asserted one
// must return true, so each of its failures is one of the assertion, and it needs a reason why it returns.
#include <algorithm>
#include <span>
#include <utility>

#include "evaluator.hpp"
#include "keeping/termination.hpp"

namespace heapsum::prover {

namespace {

bool is_failure(const Evaluation::Reached& r) {
  return r.obligation.kind != semantics::OutcomeKind::unsupported &&
         r.obligation.what != kMayOverflow;
}

}  // namespace

Term Evaluator::assumed_invariant(State& s, ExprId condition) {
  if (rules_.invariants == Rules::Invariants::ignored) return kTrue;
  const auto before = std::ssize(result_.obligations);
  const Term holds = eval(s, condition).term;
  const auto failures =
      std::remove_if(result_.obligations.begin() + before, result_.obligations.end(), is_failure);
  result_.obligations.erase(failures, result_.obligations.end());
  return holds;
}

Term Evaluator::asserted_invariant(State& s, ExprId assertion, ExprId condition) {
  if (rules_.invariants != Rules::Invariants::asserted) return kTrue;
  asserted_ = assertion;
  if (!s.is_dead && !positions_ && !must_return(program_, assertion, rules_.has_stack || library_))
    break_invariant(m_.paths.reached(s), "the invariant may not return");
  const std::size_t before = result_.obligations.size();
  const Term holds = eval(s, condition).term;
  for (Evaluation::Reached& r : std::span(result_.obligations).subspan(before))
    if (is_failure(r))
      r.obligation = {semantics::OutcomeKind::invariant, assertion,
                      name_of_error(semantics::OutcomeKind::invariant)};
  asserted_.reset();
  return holds;
}

void Evaluator::break_invariant(Term when, std::string what) {
  result_.obligations.push_back(
      {{semantics::OutcomeKind::invariant, *asserted_, std::move(what)}, when, *asserted_});
}

/// The assertions run once for all exceptions together.
Value Evaluator::keeping_attempt(State& s, const syntax::Try& e) {
  const std::size_t from = flights_.size();
  ++tries_;
  const Value v = eval(s, e.body);
  --tries_;
  State thrown;
  Value unused;
  for (Flight& flight : take_flights(from, {})) {
    m_.paths.join(thrown, unused, State(flight.state), {});
    pass_on(std::move(flight));
  }
  eval(thrown, *e.finally);
  eval(s, *e.finally);
  return v;
}

}  // namespace heapsum::prover
