// SPDX-License-Identifier: Apache-2.0
// Branches, loops, calls and exceptions in the reference interpreter.
#include "reference/interpreter.hpp"
#include "reference/operators.hpp"

namespace heapsum::certify {

void Interpreter::step(const syntax::Begin& e) {
  const std::size_t done = top().values.size();
  if (done < e.body.size()) return begin(e.body[done]);
  yield(done == 0 ? kNull : value(done - 1));
}

void Interpreter::step(const syntax::If& e) {
  if (has({e.condition}))
    top() = {decide(Event::Kind::branch, value(0)) ? e.then_branch : e.else_branch};
}

void Interpreter::short_circuit(ExprId left, ExprId right, Term decisive) {
  if (!has({left})) return;
  if (decide(Event::Kind::branch, value(0)) == (decisive == kTrue)) return yield(decisive);
  top() = {right};
}

void Interpreter::check(ExprId condition, OutcomeKind failure) {
  if (has({condition})) decide(Event::Kind::branch, value(0)) ? yield(kTrue) : end(failure);
}

/// Between --unwind and :independent-iterations, the engine may cut or go on. Either is exact.
bool Interpreter::may_iterate(std::uint32_t done, ExprId at) {
  const bool is_claimed =
      decisions_.empty() && claimed_.kind == OutcomeKind::cut && claimed_.where == at;
  if (done < words_.bounds.unwind || (done < words_.bounds.forced_rounds && !is_claimed))
    return true;
  end(OutcomeKind::cut, semantics::Bound::iterations);
  return false;
}

void Interpreter::step(const syntax::While& e) {
  if (std::exchange(top().stage, Frame::Stage::start) == Frame::Stage::body) top().values.clear();
  if (!has({e.condition})) return;
  if (!decide(Event::Kind::branch, value(0))) return yield(kFalse);
  top().iterations.resize(1);
  top().stage = Frame::Stage::body;
  if (may_iterate(top().iterations[0]++, top().at)) begin(e.body);
}

void Interpreter::step(const syntax::Blocks& e) {
  if (has({e.blocks[0].body})) yield(value(0));
}

void Interpreter::step(const syntax::Invoke& e) {
  if (top().stage == Frame::Stage::body) {
    deactivate();
    return yield(top().values.back());
  }
  if (!e.of_class && !has({e.object})) return;
  const std::size_t done = top().values.size() - (e.of_class ? 0 : 1);
  if (done < e.arguments.size()) return begin(e.arguments[done]);
  if (!e.of_class && !check_not_null(value(0))) return;
  const syntax::MethodId m =
      !e.of_class && program_[e.target].overridden ? dispatched(value(0), e.target) : e.target;
  if (program_[m].is_intrinsic) return yield(computed(words_, program_[m], top().values));
  if (active_[m.index()] >= words_.bounds.unwind)
    return end(OutcomeKind::cut, semantics::Bound::calls);
  if (calls_.size() >= words_.bounds.stack) return end(OutcomeKind::cut, semantics::Bound::stack);
  top().stage = Frame::Stage::body;
  activate(m, top().values);
}

syntax::MethodId Interpreter::dispatched(Term receiver, syntax::MethodId declared) {
  const Event& decision = next_decision(Event::Kind::dispatch);
  const syntax::MethodId chosen(decision.target);
  std::vector<ClassId> classes;
  for (const ClassId of : words_.classes(program_[declared].owner))
    if (implementation(program_, of, declared) == chosen) classes.push_back(of);
  take(decision, words_.has_class(receiver, classes));
  return chosen;
}

void Interpreter::activate(syntax::MethodId m, std::span<const Term> arguments) {
  const syntax::Method& method = program_[m];
  const bool has_receiver = arguments.size() > method.parameters.size();
  std::vector<Local> locals{{has_receiver ? arguments[0] : kNull, method.owner}};
  for (const Term argument : arguments.last(method.parameters.size()))
    locals.push_back({argument, method.parameters[locals.size() - 1].type.resolved.of});
  locals.resize(method.locals);
  calls_.push_back({m, std::move(locals)});
  ++active_[m.index()];
  begin(method.body);
}

void Interpreter::deactivate() {
  --active_[calls_.back().method.index()];
  calls_.pop_back();
}

void Interpreter::step(const syntax::Throw& e) {
  if (has({e.value}) && check_not_null(value(0))) leave({.object = value(0)});
}

void Interpreter::step(const syntax::Try& e) {
  if (!has({e.body})) return;
  if (e.finally && std::exchange(top().stage, Frame::Stage::finally) != Frame::Stage::finally)
    return begin(*e.finally);
  if (const auto pending = top().pending) return leave(*pending);
  yield(value(0));
}

void Interpreter::leave(Abrupt how) {
  for (frames_.pop_back(); !frames_.empty(); frames_.pop_back()) {
    const syntax::Node& e = program_[top().at].node;
    if (how.jump && takes_jump(*how.jump)) return;
    if (const auto* guarded = std::get_if<syntax::Try>(&e);
        guarded != nullptr && intercepts(*guarded, how))
      return;
    if (std::holds_alternative<syntax::Invoke>(e) && top().stage == Frame::Stage::body)
      deactivate();
  }
  if (how.error == OutcomeKind::exception)
    take(next_decision(Event::Kind::uncaught), words_.has_class(how.object, {&claimed_.of, 1}));
  end(how.error);
}

bool Interpreter::takes_jump(ExprId jump) {
  const syntax::Node& e = program_[jump].node;
  if (const auto* again = std::get_if<syntax::ContinueLoop>(&e)) return again->loop == top().at;
  if (const auto* out = std::get_if<syntax::BreakLoop>(&e)) {
    if (out->loop != top().at) return false;
    yield(kFalse);
    return true;
  }
  const auto& to = std::get<syntax::Goto>(e);
  if (to.blocks != top().at) return false;
  if (to.back) top().iterations.resize(to.target + 1);  // the later blocks count anew
  if (!to.back || may_iterate(top().iterations.back()++, jump))
    begin(std::get<syntax::Blocks>(program_[to.blocks].node).blocks[to.target].body);
  return true;
}

bool Interpreter::intercepts(const syntax::Try& e, const Abrupt& how) {
  for (const syntax::Catch& handler : e.handlers) {
    if (how.jump || top().stage != Frame::Stage::start) break;
    const bool catches =
        how.error == OutcomeKind::exception
            ? decide(Event::Kind::handler, words_.is_instance(how.object, handler.of))
            : is_subclass(program_, error_class(program_, how.error), handler.of);
    if (!catches) continue;
    local(handler.slot) = {
        how.object != kNull ? how.object : allocate(error_class(program_, how.error)), handler.of};
    top().stage = Frame::Stage::handler;
    begin(handler.body);
    return true;
  }
  if (!e.finally || top().stage == Frame::Stage::finally) return false;
  top().stage = Frame::Stage::finally;
  top().pending = how;
  begin(*e.finally);
  return true;
}

}  // namespace heapsum::certify
