// SPDX-License-Identifier: Apache-2.0
// The exceptions of a recursion that has a handler around a nested call.
//
// A nested call may take each exit of the arbitrary activation. So the exits and their summary cover each call that throws, by
// induction on the order in which calls end. An exception that leaves the arbitrary activation may also leave the outermost call.
#include <map>
#include <ranges>
#include <utility>

#include "evaluator.hpp"

namespace heapsum::prover {

/// Leaves the side on which the nested call does not throw.
void Evaluator::take_exits(State& s, const std::vector<Value>& values) {
  Exits& exits = recursions_.back().exits;
  if (exits.all.empty()) return;
  const auto split_off = [&](State& from, Term condition) {
    State side = from;
    m_.paths.assume(side, condition);
    m_.paths.assume(from, t_.no(condition));
    return side;
  };
  State throwing = split_off(s, t_.fresh(kBool, m_.now()));
  const Term exception = exits.summary.apply(throwing, values).term;
  for (const auto& [failure, exit] : exits.all) {
    const Term is_taken = t_.fresh(kBool, m_.now());
    t_.add_fact(is_taken, {t_.no(is_taken), exit.is_never_taken});
    State side = split_off(throwing, is_taken);
    m_.paths.assume(side, m_.objects.is_among(exception, exit.thrown));
    pass_on(
        {{}, std::move(side), {exception, exit.thrown}, {failure.obligation, kFalse, failure.at}});
  }
}

void Evaluator::renew_exits() {
  if (exit_rule_ == ExitRule::refuse) return;
  Exits& exits = recursions_.back().exits;
  exits.summary.begin();
  for (auto& [failure, exit] : exits.all) exit.is_never_taken = t_.fresh(kBool, 0);
}

/// Takes the exceptions that have left the activation. Returns false if the exits lacked something, which they now have.
bool Evaluator::check_exits(const State& start, const Mark& before, ExprId at) {
  std::vector<Flight> flights = take_flights(before.flights, Target{});
  if (exit_rule_ == ExitRule::refuse) {
    for (Flight& flight : flights) refuse(flight.state, {kTrue, kRefusedExit}, at);
    return true;
  }
  Exits& exits = recursions_.back().exits;
  std::map<Term, Term> taken;  // by the guess against it
  for (const auto& [failure, exit] : exits.all) taken.emplace(exit.is_never_taken, kFalse);
  State end;
  Value exception;
  bool has_grown = false;
  for (const Flight& flight : std::views::reverse(flights)) {
    for (const Kind kind : m_.objects[flight.value.kinds]) {
      Exits::One& exit = exits.all[{flight.failure.obligation, flight.failure.at, kind.of}];
      const Kinds thrown = m_.objects.joined(exit.thrown, m_.objects.kinds({kind}));
      has_grown |= std::exchange(exit.thrown, thrown) != thrown;
      const Term is_it = m_.objects.is_among(flight.value, thrown);
      Term& when = taken.try_emplace(exit.is_never_taken, kFalse).first->second;
      when = t_.either(when, t_.both(m_.paths.reached(flight.state), is_it));
    }
    m_.paths.join(end, exception, flight.state, flight.value);
  }
  const Iteration activation{start, start, end, before.effects};
  if (exits.summary.grow(activation, exception) || has_grown) return false;
  std::vector<Candidate> guesses = exits.summary.candidates(activation, exception);
  for (const auto& [guess, when] : taken) guesses.push_back({guess, when, 0});
  add_candidates(guesses);
  for (Flight& flight : flights) pass_on(std::move(flight));
  return true;
}

}  // namespace heapsum::prover
