// SPDX-License-Identifier: Apache-2.0
// Calls of methods that call themselves, by induction on how deeply they nest (heapsum/induction/prove.hpp).
#include <algorithm>

#include "engine.hpp"

namespace heapsum::induction {

using semantics::OutcomeKind;
using syntax::MethodId;

namespace {

constexpr std::size_t kLongestCycle = 4;  // of calls, that a measure counts as one

}  // namespace

/// Drops what is not true of the variables.
void Engine::sift(State s, std::set<Candidate>& all, const Variables& now, const Variables& first) {
  s.variables = now;
  const auto is_wrong = [&](const Candidate& c) {
    const auto holds = formula(terms_, objects_, store_, s, first, c);
    return !holds || decisions_.may_hold(s, !*holds);
  };
  if (std::erase_if(all, is_wrong) > 0) facts_.invariants.note_change();
}

/// The state where all are true of the variables, if that can be.
std::optional<State> Engine::supposed(State s, const std::set<Candidate>& all, Variables now,
                                      const Variables& first) {
  std::swap(s.variables, now);
  Formula together = guard::yes();
  for (const Candidate& c : all)
    if (const auto holds = formula(terms_, objects_, store_, s, first, c))
      together = terms_.both(together, *holds);
  std::swap(s.variables, now);
  return decisions_.only(std::move(s), together);
}

/// One evaluation of the body stands for the call with the arguments `first`, and for all that are nested in it.
void Engine::any_call(State s, ExprId at, MethodId m, const Variables& first) {
  Recursion& r = facts_.recursions.at(m);
  sift(s, r.of_calls, first, first);
  store_.forget(s, r.writes);
  Variables any = first;
  for (std::size_t i = 0; i < any.size(); ++i)
    if (const syntax::LocalSlot x(i); !r.of_calls.contains({Candidate::Kind::unchanged, x, x}))
      any[i] = objects_.unknown_of(r.types[i], false);
  auto begin = supposed(std::move(s), r.of_calls, any, first);
  if (!begin) return;
  hypotheses_.push_back({m, first, any, callers_.size()});
  Outcomes ends = activation(std::move(*begin), at, m, any);
  hypotheses_.pop_back();
  any.emplace_back();
  for (Outcome& end : ends) {
    if (const auto* x = std::get_if<Thrown>(&end.how)) {
      if (r.throws.insert(what_throws(*x)).second) facts_.invariants.note_change();
    } else {
      any.back() = std::get<Value>(end.how);
      sift(std::move(end.state), r.of_results, any, any);
    }
  }
}

Throws Engine::what_throws(const Thrown& x) {
  const auto classes = x.kind == OutcomeKind::exception ? objects_.classes(x.object)
                                                        : std::vector<syntax::ClassId>{};
  return {{x.kind, x.at}, classes.size() == 1 ? classes[0] : *program_.throwable};
}

/// The hypothesis must cover the call. Depths of recursions in each other would multiply, so that these have no measure.
void Engine::nested_call(const State& s, const Hypothesis& outer, const Variables& arguments) {
  Recursion& r = facts_.recursions.at(outer.method);
  sift(s, r.of_calls, arguments, outer.first);
  const bool is_plain = limits_.has_stack && hypotheses_.size() == 1 &&
                        callers_.size() - outer.depth <= kLongestCycle;
  for (; !r.measures.empty(); r.measures.pop_back()) {
    const Formula bounds = formula(terms_, r.measures.back(), outer.arguments, arguments);
    if (is_plain && !decisions_.may_hold(s, !bounds)) return;
    facts_.invariants.note_change();
  }
}

Outcomes Engine::by_induction(State s, ExprId at, MethodId m, Variables arguments) {
  if (!s.is_assumed()) {
    const auto outer = std::ranges::find(hypotheses_, m, &Hypothesis::method);
    outer != hypotheses_.end() ? nested_call(s, *outer, arguments) : any_call(s, at, m, arguments);
  }
  const Recursion& r = facts_.recursions.at(m);
  store_.forget(s, r.writes);
  std::set<Throws> throws = r.throws;
  if (limits_.has_stack && r.measures.empty()) {
    fails(s, OutcomeKind::exception, at);
    if (program_.throwable) throws.insert({{OutcomeKind::exception, at}, *program_.throwable});
  }
  Outcomes ends;
  for (const auto& [failure, of] : throws) {
    Outcome end{s, Thrown{failure.kind, failure.where}};
    if (auto& x = std::get<Thrown>(end.how); x.kind == OutcomeKind::exception) {
      x.object = objects_.unknown(of, false);
      decisions_.learn(end.state, !objects_.is_null(x.object));
    }
    ends.push_back(std::move(end));
  }
  arguments.push_back(objects_.unknown_of(r.types.back(), false));
  if (auto after = supposed(std::move(s), r.of_results, arguments, arguments))
    ends.push_back({std::move(*after), arguments.back()});
  return ends;
}

}  // namespace heapsum::induction
