// SPDX-License-Identifier: Apache-2.0
// Run-time errors, refusals, exceptions and their handlers.
#include <algorithm>
#include <ranges>
#include <utility>

#include "evaluator.hpp"

namespace heapsum::prover {

bool Evaluator::is_in_source(ExprId at) const {
  return program_.source.place(program_[at].where.begin).line > 0;
}

/// The machine reports a broken precondition, and an error without a line, at the innermost call that has a line.
Obligation Evaluator::as_reported(Obligation o) const {
  const ExprId at = o.where;
  const bool is_assertion = std::holds_alternative<syntax::Assert>(program_[at].node);
  if (o.kind == OutcomeKind::unsupported ||
      (is_assertion ? o.kind != OutcomeKind::precondition : is_in_source(at)))
    return o;
  for (std::size_t depth = stack_.size() - 1; depth > 0; --depth) {
    // An arbitrary activation stands for calls at several locations.
    if (!recursions_.empty() && depth == recursions_.back().depth)
      return {OutcomeKind::unsupported, at, "a recursive call that may fail"};
    o.where = stack_[depth].call;
    if (is_in_source(o.where)) return o;
  }
  if (is_assertion) o.where = at;
  return o;
}

Evaluation::Reached Evaluator::reached(OutcomeKind kind, std::string what, ExprId at) const {
  if (!library_) return {as_reported({kind, at, std::move(what)}), kFalse, at};
  ExprId where = at;
  for (auto a = stack_.rbegin(); a != stack_.rend(); where = a->call, ++a)
    if (is_in_source(where) && library_->is_users(a->method)) break;
  return {{kind, where, std::move(what)}, kFalse, at};
}

bool Evaluator::refuse(State& s, const Refusal& refusal, ExprId at) {
  if (refusal.when == kFalse) return !s.is_dead;
  Evaluation::Reached r = reached(OutcomeKind::unsupported, refusal.what, at);
  r.when = t_.both(m_.paths.reached(s), refusal.when);
  result_.obligations.push_back(std::move(r));
  m_.paths.assume(s, t_.no(refusal.when));
  return !s.is_dead;
}

bool Evaluator::unless(State& s, Term fails, OutcomeKind kind, ExprId at, Term dereferenced) {
  fails = m_.paths.decided(s, fails);
  if (fails == kFalse) return true;
  Evaluation::Reached failure = reached(kind, name_of_error(kind), at);
  failure.dereferenced = dereferenced;
  if (tries_ == 0 || !program_.throwable) {
    failure.when = t_.both(m_.paths.reached(s), fails);
    if (positions_) failure.heap = s.logs;
    result_.obligations.push_back(std::move(failure));
  } else {
    const syntax::ClassId error = semantics::error_class(program_, kind);
    State failing = s;
    m_.paths.assume(failing, fails);
    const Value thrown = m_.allocate(failing, error);
    for (std::size_t slot = 0; slot < program_[error].fields.size(); ++slot)
      if (program_[error].fields[slot].reports)
        m_.store(failing, {m_.column(m_.field(error, syntax::FieldSlot(slot))), thrown},
                 {t_.fresh({false, kInts}, m_.now())});
    raise(std::move(failing), thrown, std::move(failure));
  }
  m_.paths.assume(s, t_.no(fails));
  return !s.is_dead;
}

bool Evaluator::is_object(State& s, Value v, ExprId at) {
  return !s.is_dead && unless(s, m_.objects.is_null(v), OutcomeKind::null_dereference, at, v.term);
}

Value Evaluator::of(State& s, ExprId at, const syntax::Throw& e) {
  const Value v = eval(s, e.value);
  if (!is_object(s, v, at)) return {};
  const std::vector<Kind>& kinds = m_.objects[v.kinds];
  const bool is_known = kinds.front().of == kinds.back().of;
  raise(std::exchange(s, {}), v,
        reached(OutcomeKind::exception, is_known ? program_[kinds[0].of].name : kOfSeveralClasses,
                at));
  return {};
}

/// Java's `finally` and `synchronized` throw again what they have caught. One confirmed failure must not stand for all of them.
void Evaluator::raise(State s, Value thrown, Evaluation::Reached failure) {
  if (s.is_dead) return;
  if (origin_ && tries_ > 0) {
    origins_.push_back(failure);
    const Cell cell{*origin_, thrown};
    const Term before = m_.load(s, cell).term, here = t_.number(origins_.size());
    m_.store(s, cell, {t_.choice(t_.equal(before, kZero), here, before)});
  }
  pass_on({{}, std::move(s), thrown, std::move(failure)});
}

void Evaluator::pass_on(Flight flight) {
  if (flight.state.is_dead) return;
  if (tries_ > 0 || flight.to.is != Target::Is::handler)
    return flights_.push_back(std::move(flight));
  const ExprId thrown_at = library_ ? flight.failure.at : flight.failure.obligation.where;
  if (std::ranges::count(program_.allowed, thrown_at) > 0) return;
  const Term origin = origin_ ? m_.load(flight.state, {*origin_, flight.value}).term : kZero;
  for (const Term number : t_.cases_of(origin)) {
    Evaluation::Reached failure = flight.failure;
    if (!t_.is_constant(number))
      failure.obligation.what = "Throwable";
    else if (number != kZero)
      failure = origins_[static_cast<std::size_t>(t_[number].constant) - 1];
    failure.when = t_.both(m_.paths.reached(flight.state), t_.equal(origin, number));
    if (positions_) failure.heap = flight.state.logs;
    result_.obligations.push_back(std::move(failure));
  }
}

Value Evaluator::of(State& s, ExprId at, const syntax::Try& e) {
  if (at == program_.keeping.attempt) return keeping_attempt(s, e);
  if (!e.finally) return with_handlers(s, e);
  const std::size_t from = flights_.size();
  ++tries_;
  const Value v = with_handlers(s, e);
  --tries_;
  for (Flight& flight : take_flights(from, {})) {
    if (flight.to.is != Target::Is::call) eval(flight.state, *e.finally);
    pass_on(std::move(flight));
  }
  eval(s, *e.finally);
  return v;
}

Value Evaluator::with_handlers(State& s, const syntax::Try& e) {
  const std::size_t from = flights_.size();
  ++tries_;
  Value v = eval(s, e.body);
  --tries_;
  std::vector<Flight> thrown = take_flights(from, Target{});
  for (const syntax::Catch& handler : e.handlers) {
    const Kinds caught = m_.objects.subtypes(handler.of);
    State all;
    Value exception;
    for (auto& flight : std::views::reverse(thrown)) {
      const Term fits = m_.objects.is_among(flight.value, caught);
      if (fits == kFalse || flight.state.is_dead) continue;
      State here = flight.state;
      m_.paths.assume(here, fits);
      m_.paths.assume(flight.state, t_.no(fits));
      m_.paths.join(all, exception, std::move(here),
                    {flight.value.term, m_.objects.common(flight.value.kinds, caught)});
    }
    if (all.is_dead) continue;
    all.variables[handler.slot.index()] = exception;
    const Value w = eval(all, handler.body);
    m_.paths.join(s, v, std::move(all), w);
  }
  for (Flight& flight : thrown) pass_on(std::move(flight));
  return v;
}

}  // namespace heapsum::prover
