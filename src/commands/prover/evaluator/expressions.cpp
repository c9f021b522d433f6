// SPDX-License-Identifier: Apache-2.0
// Variables, branches, numbers and assertions.
#include <utility>

#include <heapsum/base/match.hpp>
#include <heapsum/syntax/operators.hpp>

#include <heapsum/syntax/keeping.hpp>

#include "evaluator.hpp"

namespace heapsum::prover {

Value Evaluator::eval(State& s, ExprId at) {
  if (s.is_dead) return {};
  const Meter::Step step(meter_);
  const auto refused = [&](std::string what) {
    refuse(s, {kTrue, std::move(what)}, at);
    return Value{};
  };
  using Is = Target::Is;
  return std::visit(
      match{[](const syntax::Null&) { return Value{kZero}; },
            [](const syntax::Boolean& e) { return Value{Terms::truth(e.value)}; },
            [&](const syntax::Integer& e) { return Value{t_.number(e.value)}; },
            [&](const syntax::Decimal& e) { return Value{t_.number(e.bits)}; },
            [&](const syntax::New& e) { return m_.allocate(s, e.of); },
            [&](const syntax::Goto& e) {
              return fly(s, {Is::label, e.blocks, e.target});
            },
            [&](const syntax::BreakLoop& e) {
              return fly(s, {Is::end, e.loop});
            },
            [&](const syntax::ContinueLoop& e) {
              return fly(s, {Is::label, e.loop});
            },
            [&](const syntax::Unsupported& e) {
              return refused(e.what.substr(1, e.what.size() - 2));
            },
            [&](const syntax::Old&) { return refused("an old value"); },
            [&](const syntax::Fresh&) { return refused("a test for a fresh object"); },
            [&](const syntax::CallByContract&) { return refused("a call by contract"); },
            [&](const auto& e) { return of(s, at, e); }},
      program_[at].node);
}

Value Evaluator::of(State& s, ExprId, const syntax::Variable& e) {
  return s.variables[e.slot.index()];
}

Value Evaluator::of(State& s, ExprId, const syntax::Assign& e) {
  const Value v = eval(s, e.value);
  if (!s.is_dead) s.variables[e.slot.index()] = v;
  return v;
}

Value Evaluator::of(State& s, ExprId, const syntax::Let& e) {
  const Value v = eval(s, e.value);
  if (!s.is_dead) s.variables[e.slot.index()] = v;
  return eval(s, e.body);
}

Value Evaluator::of(State& s, ExprId, const syntax::Begin& e) {
  Value v{kZero};
  for (const ExprId part : e.body) v = eval(s, part);
  return v;
}

Value Evaluator::branch(State& s, Term condition, const std::function<Value(State&)>& yes,
                        const std::function<Value(State&)>& no) {
  if (s.is_dead) return {};
  condition = m_.paths.decided(s, condition);
  if (condition == kTrue) return yes(s);
  if (condition == kFalse) return no(s);
  State other = s;
  m_.paths.assume(s, condition);
  m_.paths.assume(other, t_.no(condition));
  Value v = yes(s);
  const Value w = no(other);
  m_.paths.join(s, v, std::move(other), w);
  return v;
}

Value Evaluator::of(State& s, ExprId at, const syntax::If& e) {
  if (library_ && lower::initialiser_started_by(program_, library_->names(), at))
    return initialise(s, at, e);
  const Term condition = eval(s, e.condition).term;
  return branch(
      s, condition, [&](State& x) { return eval(x, e.then_branch); },
      [&](State& x) { return eval(x, e.else_branch); });
}

Value Evaluator::of(State& s, ExprId, const syntax::And& e) {
  const Term left = eval(s, e.left).term;
  return branch(
      s, left, [&](State& x) { return eval(x, e.right); }, [](State&) { return Value{kFalse}; });
}

Value Evaluator::of(State& s, ExprId, const syntax::Or& e) {
  const Term left = eval(s, e.left).term;
  return branch(
      s, left, [](State&) { return Value{kTrue}; }, [&](State& x) { return eval(x, e.right); });
}

Value Evaluator::of(State& s, ExprId, const syntax::Not& e) {
  const Value v = eval(s, e.operand);
  return s.is_dead ? v : Value{t_.no(v.term)};
}

Value Evaluator::of(State& s, ExprId at, const syntax::Equal& e) {
  note_test(s, at);
  const Value a = eval(s, e.left), b = eval(s, e.right);
  if (s.is_dead) return {};
  if (!e.on_references) {
    m_.effects.compared.insert(m_.effects.compared.end(), {a.term, b.term});
    return {numbers_.equal(program_[e.left].type, a.term, b.term)};
  }
  if (m_.objects.common(a.kinds, b.kinds) != Kinds{}) return {t_.equal(a.term, b.term)};
  const Term is_null = m_.objects.is_null(a);
  return {t_.both(is_null, m_.objects.is_null(b))};
}

Value Evaluator::of(State& s, ExprId at, const syntax::Compare& e) {
  note_test(s, at);
  const Term a = eval(s, e.left).term, b = eval(s, e.right).term;
  if (s.is_dead) return {};
  m_.effects.compared.insert(m_.effects.compared.end(), {a, b});
  return {numbers_.compared(e.op, program_[e.left].type, a, b)};
}

Value Evaluator::of(State& s, ExprId at, const syntax::Arithmetic& e) {
  const Term a = eval(s, e.left).term, b = eval(s, e.right).term;
  const syntax::Type type = program_[at].type;
  if (s.is_dead) return {};
  if (syntax::row(e.op).fails == syntax::Fails::by_zero && !type.is_floating() &&
      !unless(s, t_.equal(b, kZero), OutcomeKind::division_by_zero, at))
    return {};
  return {numbers_.binary(e.op, type, a, b)};
}

Value Evaluator::of(State& s, ExprId at, const syntax::Unary& e) {
  const Value v = eval(s, e.operand);
  if (s.is_dead) return {};
  return {numbers_.unary(e.op, program_[e.operand].type, program_[at].type, v.term)};
}

Value Evaluator::of(State& s, ExprId at, const syntax::Convert& e) {
  const Value v = eval(s, e.operand);
  if (s.is_dead) return {};
  return {numbers_.converted(program_[e.operand].type, program_[at].type, v.term)};
}

/// No handler catches it.
Value Evaluator::of(State& s, ExprId at, const syntax::Assert& e) {
  const Term holds = syntax::is_kept(program_, at) ? asserted_invariant(s, at, e.condition)
                                                   : eval(s, e.condition).term;
  if (s.is_dead) return {};
  const OutcomeKind kind = semantics::failure_of(e.duty);
  Evaluation::Reached failure = reached(kind, name_of_error(kind), at);
  failure.when = t_.both(m_.paths.reached(s), t_.no(m_.paths.decided(s, holds)));
  if (failure.when != kFalse) result_.obligations.push_back(std::move(failure));
  m_.paths.assume(s, holds);
  return {kTrue};
}

Value Evaluator::of(State& s, ExprId at, const syntax::Assume& e) {
  const bool is_invariant = std::ranges::contains(program_.assumptions, at);
  if (positions_ && is_invariant) positions_->is_assuming = true;
  const Term holds = is_invariant && (positions_ || syntax::keeps_invariants(program_))
                         ? assumed_invariant(s, e.condition)
                         : eval(s, e.condition).term;
  if (asserted_ && !s.is_dead && program_.keeping.own_assumptions.contains(at))
    break_invariant(t_.both(m_.paths.reached(s), t_.no(holds)));
  m_.paths.assume(s, holds);
  if (positions_ && is_invariant) {
    positions_->is_assuming = false;
    note_assumed(s, at);
    positions_->admitted = s;
    positions_->admitted_walks = positions_->shared.walks.size();
    positions_->admitted_writes = m_.effects.written.size();
  }
  return {kTrue};
}

}  // namespace heapsum::prover
