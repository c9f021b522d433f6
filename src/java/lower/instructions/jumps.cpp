// SPDX-License-Identifier: Apache-2.0
// Jumps, switches, and the ends of a method.
#include "instructions.hpp"

namespace heapsum::lower {

namespace {

void branch(Body& b, const Instruction& i, std::size_t at, const Condition& c) {
  const std::size_t target = b.method.code().index_of(targets(i)[0]);
  if (c.known) return b.stack.finish(b.flow.go(*c.known ? target : at));
  b.stack.spill_all();
  const syntax::ExprId jumps = b.flow.go(target), falls = b.flow.go(at);
  b.stack.finish(b.expr.decision(c.jumps ? syntax::If{c.holds, jumps, falls}
                                         : syntax::If{c.holds, falls, jumps}));
}

/// The jump before `at`: a branch, or a condition that is a value.
void decide(Body& b, const Instruction& i, std::size_t& at, const Condition& c) {
  const auto truth = b.blocks.truths.find(at - 1);
  if (truth == b.blocks.truths.end()) return branch(b, i, at, c);
  at = truth->second.then;
  const bool when_it_jumps = truth->second.when_it_jumps;
  if (c.known) return b.stack.push(b.expr.literal(*c.known == when_it_jumps ? 1 : 0));
  Value v = c.made;
  v.expr = c.jumps == when_it_jumps ? c.holds : b.expr.add(syntax::Not{c.holds});
  b.stack.push(std::move(v));
}

void compare(Body& b, Opcode by, std::size_t& at) {
  const auto& all = b.method.code().instructions;
  const Instruction* next = at < b.flow.block().end ? &all[at] : nullptr;
  if (next == nullptr || next->opcode < Opcode::ifeq || next->opcode > Opcode::ifle)
    return push_order(b, by);
  ++at;
  decide(b, *next, at, condition_of(b, *next, by));
}

void select_case(Body& b, const Instruction& i) {
  const auto& s = std::get<classfile::Switch>(i.operand);
  const Value popped = b.expr.as_int(b.stack.pop());
  b.stack.spill_all();
  const Value key = b.stack.in_variable(popped);
  for (const classfile::SwitchCase& one : s.cases) {
    if (one.target == s.otherwise) continue;
    const syntax::ExprId equal = b.expr.add(syntax::Equal{b.expr.use(key), b.expr.number(one.key)});
    const syntax::ExprId there = b.flow.go(b.method.code().index_of(one.target)),
                         here = b.expr.add(syntax::Null{});
    b.stack.add_statement(b.expr.decision({equal, there, here}));
  }
  b.stack.finish(b.flow.go(b.method.code().index_of(s.otherwise)));
}

void give_back(Body& b, const Instruction& i) {
  if (i.opcode == Opcode::return_) {
    b.stack.spill_effects();
    return b.stack.finish(b.method.job.is_constructor ? b.expr.add(syntax::Variable{"this"})
                                                      : b.expr.add(syntax::Boolean{true}));
  }
  const Value v = b.stack.pop();
  b.stack.spill_effects();
  const Type wanted = type_of(*b.method.declared().type->returns);
  const syntax::ExprId value = b.expr.fitted(v, wanted);
  if (v.type.kind != Type::Kind::object || v.type == wanted) return b.stack.finish(value);
  // The types of all that is returned must have something in common.
  const syntax::TypeName type{b.symbols.type_name(wanted), {}};
  b.stack.finish(
      b.expr.add(syntax::Let{type, "result", value, b.expr.add(syntax::Variable{"result"})}));
}

/// With one thread a lock is always free, but null has none.
void enter_monitor(Body& b) {
  const Value popped = b.stack.pop();
  b.stack.spill_effects();
  const Value lock = b.stack.in_variable(popped);
  b.expr.may_throw();
  const syntax::ExprId is_null =
      b.expr.add(syntax::Equal{b.expr.use(lock), b.expr.add(syntax::Null{})});
  const syntax::ExprId fails = b.expr.add(syntax::Throw{b.expr.add(syntax::Null{})});
  b.stack.add_statement(b.expr.add(syntax::If{is_null, fails, b.expr.add(syntax::Null{})}));
}

void throw_top(Body& b) {
  const Value v = b.stack.pop();
  b.stack.spill_effects();
  b.expr.may_throw();
  if (!v.is_assertion)
    return b.stack.finish(
        b.expr.add(syntax::Throw{b.expr.fitted(v, object(std::string(kThrowable)))}));
  b.stack.add_statement(b.expr.add(syntax::Assert{b.expr.add(syntax::Boolean{false})}));
  b.stack.finish(b.expr.add(syntax::Throw{b.expr.add(syntax::Null{})}));
}

}  // namespace

bool jump_instruction(Body& b, const Instruction& i, std::size_t& at) {
  const Opcode op = family(i.opcode);
  if (op >= Opcode::lcmp && op <= Opcode::dcmpg) return compare(b, op, at), true;
  if (is_within(op, Opcode::ireturn, Opcode::return_)) return give_back(b, i), true;
  switch (op) {
    case Opcode::goto_:
      b.stack.finish(b.flow.go(b.method.code().index_of(targets(i)[0])));
      return true;
    case Opcode::tableswitch:
    case Opcode::lookupswitch: select_case(b, i); return true;
    case Opcode::athrow: throw_top(b); return true;
    case Opcode::monitorenter: enter_monitor(b); return true;
    case Opcode::monitorexit: b.stack.drop(b.stack.pop()); return true;
    case Opcode::nop: return true;
    default: break;
  }
  if (!std::holds_alternative<classfile::Branch>(i.operand) || op == Opcode::jsr) return false;
  return decide(b, i, at, condition_of(b, i)), true;
}

}  // namespace heapsum::lower
