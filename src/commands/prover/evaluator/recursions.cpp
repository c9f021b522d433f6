// SPDX-License-Identifier: Apache-2.0
// A recursive call forks. One side never returns from it, and stands for any activation within it; the other applies the summary.
//
// The way down is a loop: its variables are the arguments, and an iteration leads from the start of an activation to that of a
// nested one. Without a handler on that way, an exception of any activation leaves the outermost call in the state that it has.
// exits.cpp has the rules for a way with a handler.
#include <algorithm>
#include <iterator>
#include <span>
#include <utility>

#include "evaluator.hpp"

namespace heapsum::prover {

/// Java's stack is finite, so its recursions need a parameter that can be a measure.
bool Evaluator::may_summarise(syntax::MethodId method) const {
  const auto is_sized = [&](const syntax::Parameter& p) {
    return has_size(program_, p.type.resolved);
  };
  return !library_ ||
         (library_->is_users(method) && std::ranges::any_of(program_[method].parameters, is_sized));
}

/// Returns the side that enters the call, and leaves the side on which the call returns.
State Evaluator::fork_at_call(State& s, const std::vector<Value>& values) {
  const Term returns = t_.fresh(kBool, m_.now());
  State inside = s;
  inside.variables = values;
  m_.paths.assume(inside, t_.no(returns));
  m_.paths.assume(s, returns);
  return inside;
}

/// The depths of recursions that call each other would multiply.
std::optional<Value> Evaluator::nested_call(State& s, syntax::MethodId method,
                                            const std::vector<Value>& values) {
  Recursion& r = recursions_.back();
  if (r.method != method) return {};
  r.has_handler |= tries_ > r.tries;
  r.cycle = std::max(r.cycle, stack_.size() - r.depth);
  take_exits(s, values);
  State inside = fork_at_call(s, values);
  fly(inside, {Target::Is::call});
  return r.summary.apply(s, values);
}

std::optional<Value> Evaluator::outermost_call(State& s, ExprId at, syntax::MethodId method,
                                               const std::vector<Value>& values) {
  watch_.fail();
  const Mark before = mark();
  State after = s;
  const State entry = fork_at_call(after, values);
  Frame frame{.time = m_.tick(), .names = program_[method].local_names};
  const Time outer = std::exchange(nest_, nest_ != 0 ? nest_ : frame.time);
  const syntax::Method& callee = program_[method];
  recursions_.push_back({method,
                         Summary(callee, callee.result.resolved, frame.time, m_),
                         {Summary(callee, {syntax::Type::Kind::object}, frame.time, m_)},
                         stack_.size(),
                         tries_});
  std::optional<Value> result;
  if (any_activation(entry, at, frame)) {
    m_.effects.births.push_back({{kNoTerm, frame.born}, m_.paths.reached(entry), frame.time});
    for (Flight& f : std::span(flights_).subspan(before.flights)) f.state.variables = s.variables;
    s = std::move(after);
    result = recursions_.back().summary.apply(s, values);
  }
  recursions_.pop_back();
  nest_ = outer;
  return result;
}

/// Evaluates the body until neither the frame of the way down nor the summary grows. Returns false if no measure can exist.
bool Evaluator::any_activation(const State& entry, ExprId at, Frame& frame) {
  Recursion& r = recursions_.back();
  Summary& summary = r.summary;
  const auto is_sized = [&](const auto& v) { return has_size(program_, summary.types()[v.first]); };
  while (true) {
    const Mark before = mark();
    const Term is_invariant = t_.fresh(kBool, frame.time);
    State start = entry;
    forget(frame, start, is_invariant, summary.types(), m_);
    summary.begin();
    renew_exits();
    State end = start, nested;
    const bool had_handler = r.has_handler;
    // As in a try, the exceptions become flights.
    tries_ += had_handler ? 1 : 0;
    const Value result = activate(end, at, r.method, start.variables);
    tries_ = r.tries;
    const bool has_all_exits = had_handler ? check_exits(start, before, at) : !r.has_handler;
    land(nested, before.flights, {Target::Is::call});
    const Iteration descent{entry, start, nested, before.effects};
    const Iteration activation{start, start, end, before.effects};
    const bool has_grown = !nested.is_dead && grow(frame, descent, m_);
    const bool is_hopeless =
        library_ && !nested.is_dead && std::ranges::none_of(frame.variables, is_sized);
    if (!summary.grow(activation, result) && !has_grown && !is_hopeless && has_all_exits) {
      std::vector<Candidate> all = candidates_of(frame, descent, is_invariant, summary.types(), m_);
      std::ranges::move(summary.candidates(activation, result), std::back_inserter(all));
      add_candidates(all);
      result_.recursions.push_back({r.method, std::move(all), require_measure(descent, at)});
      return true;
    }
    undo(before);
    if (is_hopeless) return false;
  }
}

/// Returns the guessed measures. The overflow is a refusal where a handler could see it. With abstract models it always is, so
/// that a confirmed one does not decide the method.
std::vector<Candidate> Evaluator::require_measure(const Iteration& descent, ExprId at) {
  if (!library_ && !rules_.has_stack) return {};
  constexpr std::size_t kDeepest = 1000;
  Recursion& r = recursions_.back();
  // Each recursion gets half of the stack that those around it leave.
  std::size_t room = program_.stack.value_or(0);
  for (std::size_t i = 0; i < recursions_.size(); ++i) room /= 2;
  std::vector<Candidate> all =
      r.summary.measures(descent, static_cast<Wide>(std::min(kDeepest, room / r.cycle)));
  add_candidates(all);
  const Term overflows = t_.fresh(kBool, m_.now());
  for (const Candidate& c : all) t_.add_fact(overflows, {t_.no(overflows), c.active});
  Evaluation::Reached depth =
      reached(OutcomeKind::unsupported, "the depth of the recursion of " + shown(r.method), at);
  depth.when = t_.both(m_.paths.reached(descent.back), overflows);
  if (library_)
    for (const Candidate& c : all) depth.measures.push_back(c.active);
  else if (tries_ == 0 && !r.has_handler)
    depth.obligation = {OutcomeKind::exception, at, kMayOverflow};
  result_.obligations.push_back(std::move(depth));
  return all;
}

}  // namespace heapsum::prover
