// SPDX-License-Identifier: Apache-2.0
// The interpreter's loop, its decisions, and the expressions on variables and numbers.
#include "reference/interpreter.hpp"

#include <heapsum/semantics/numbers.hpp>
#include <heapsum/syntax/operators.hpp>

#include "reference/operators.hpp"

namespace heapsum::certify {

Replay Interpreter::run(std::span<const Term> stated_forks,
                        const std::function<void()>& on_step) && {
  stated_forks_ = stated_forks;
  inputs_.restart();
  std::vector<Term> arguments;
  if (program_.has_this()) arguments.push_back(words_.given_object(0));
  for (const syntax::Parameter& p : program_[program_.entry].parameters) {
    arguments.push_back(words_.parameter(p));
    if (p.type.resolved.is_reference())
      admit(
          {arguments.back(), kTrue, p.type.resolved.of, {}, p.regions.objects, p.regions.elements});
  }
  activate(program_.entry, arguments);
  try {
    while (!frames_.empty()) {
      on_step();
      replay_.last = top().at;
      std::visit([&](const auto& e) { step(e); }, program_[top().at].node);
    }
  } catch (const Astray&) {
    replay_.ends_as_claimed = false;
  }
  return std::move(replay_);
}

bool Interpreter::has(std::initializer_list<ExprId> operands) {
  const std::size_t done = top().values.size();
  if (done < operands.size()) begin(std::data(operands)[done]);
  return done >= operands.size();
}

void Interpreter::yield(Term v) {
  frames_.pop_back();
  if (!frames_.empty()) return top().values.push_back(v);
  replay_.result = v;
  end(OutcomeKind::returned);
}

void Interpreter::end(OutcomeKind kind, semantics::Bound bound) {
  frames_.clear();
  replay_.ends_as_claimed = decisions_.empty() && claimed_.kind == kind && claimed_.bound == bound;
}

const Event& Interpreter::next_decision(Event::Kind kind) {
  if (decisions_.empty() || decisions_.front().kind != kind) throw Astray();
  return std::exchange(decisions_, decisions_.subspan(1)).front();
}

void Interpreter::take(const Event& decision, Term holds) {
  if (!decision.forced) ++forks_;
  if (holds != kTrue || !decision.forced)
    replay_.premises.push_back(
        {decision.forced ? Premise::Role::forced : Premise::Role::fork, holds, replay_.last});
  if (holds == kFalse) throw Astray();
}

bool Interpreter::decide(Event::Kind kind, Term condition) {
  const Event& decision = next_decision(kind);
  take(decision, decision.result ? condition : terms_.negation(condition));
  return decision.result;
}

void Interpreter::admit(const Sighting& reference) {
  const Admission admitted = inputs_.admit(reference);
  const auto add = [&](Premise::Role role, Term holds) {
    if (holds != kTrue) replay_.premises.push_back({role, holds, replay_.last});
  };
  add(Premise::Role::assumed, admitted.assumed);
  add(Premise::Role::heaps, admitted.heaps);
  add(Premise::Role::arrays, admitted.arrays);
}

void Interpreter::step(const syntax::Variable& e) { yield(local(e.slot).value); }
void Interpreter::step(const syntax::Null&) { yield(kNull); }
void Interpreter::step(const syntax::Boolean& e) { yield(e.value ? kTrue : kFalse); }
void Interpreter::step(const syntax::Integer& e) { yield(terms_.literal(semantics::literal(e))); }
void Interpreter::step(const syntax::Decimal& e) { yield(terms_.literal(semantics::literal(e))); }

void Interpreter::step(const syntax::Text& e) {
  yield(words_.given_object(semantics::first_constant(program_) + e.constant));
}

void Interpreter::step(const syntax::Assign& e) {
  if (has({e.value})) yield(local(e.slot).value = value(0));
}

void Interpreter::step(const syntax::Let& e) {
  if (top().values.size() == 1) local(e.slot) = {value(0), e.type.resolved.of};
  if (has({e.value, e.body})) yield(value(1));
}

void Interpreter::step(const syntax::Equal& e) {
  if (!has({e.left, e.right})) return;
  const Term equal = terms_.equal(value(0), value(1));
  if (terms_[value(0)].sort != Sort::reference) return yield(equal);
  yield(decide(Event::Kind::equality, equal) ? kTrue : kFalse);
}

void Interpreter::step(const syntax::Arithmetic& e) {
  if (!has({e.left, e.right})) return;
  const guard::NumberType width = terms_.width(value(1));
  if (row(e.op).fails == syntax::Fails::by_zero && !is_float(width) &&
      decide(Event::Kind::zero_check, terms_.same(value(1), terms_.literal(literal_of(width, 0)))))
    return raise(OutcomeKind::division_by_zero);
  yield(computed(terms_, e.op, value(0), value(1)));
}

void Interpreter::step(const syntax::Compare& e) {
  if (has({e.left, e.right})) yield(computed(terms_, e.op, value(0), value(1)));
}

void Interpreter::step(const syntax::Unary& e) {
  if (has({e.operand})) yield(computed(terms_, e.op, value(0)));
}

void Interpreter::step(const syntax::Convert& e) {
  if (has({e.operand})) yield(terms_.converted(value(0), semantics::number_type(e.to)));
}

void Interpreter::step(const syntax::Not& e) {
  if (has({e.operand})) yield(terms_.negation(value(0)));
}

void Interpreter::step(const syntax::Unsupported&) { end(OutcomeKind::unsupported); }

/// The translation of contracts has replaced it by a variable.
void Interpreter::step(const syntax::Old&) { HS_CHECK(false); }

void Interpreter::step(const syntax::CallByContract&) {
  throw Undecided("SMT-LIB cannot express a call by contract");
}

}  // namespace heapsum::certify
