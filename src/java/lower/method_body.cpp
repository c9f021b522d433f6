// SPDX-License-Identifier: Apache-2.0
// The body of one method. Each basic block is executed on a stack of expressions: what an instruction pushes is an
// expression over variables, and what has an effect stays there until the next effect, or a jump, needs it
// in a variable. Blocks are executed until the types of all variables at their starts are known, and then once more:
// what they gave last is the method's.
#include "method_body.hpp"

#include <ranges>

#include <fmt/format.h>

#include "instructions/instructions.hpp"

namespace heapsum::lower {

namespace {

using syntax::ExprId;

// Each variable is a bracket, of which Javalite may have so many around each other.
constexpr std::size_t kMostVariables = 800;

syntax::Node first_value(Type::Kind kind) {
  if (kind == Type::Kind::object || kind == Type::Kind::null) return syntax::Null{};
  if (kind == Type::Kind::boolean) return syntax::Boolean{false};
  if (kind == Type::Kind::float_number) return syntax::Decimal{0, FloatFormat::single};
  if (kind == Type::Kind::double_number) return syntax::Decimal{0, FloatFormat::double_};
  return syntax::Integer{0, kind == Type::Kind::long_integer};
}

/// Handlers see what is stored at once.
bool variable_instruction(Body& b, const Instruction& i, std::size_t next) {
  std::size_t index = 0;
  if (const auto* local = std::get_if<classfile::Local>(&i.operand)) {
    const Opcode op = family(i.opcode);
    if (op >= Opcode::iload && op <= Opcode::aload) return b.locals.load(local->index), true;
    if (op < Opcode::istore || op > Opcode::astore) return false;
    index = local->index;
  } else if (const auto* by = std::get_if<classfile::Increment>(&i.operand)) {
    index = by->index;
    b.locals.load(index);
    b.stack.push(b.expr.literal(by->by));
    number_instruction(b, Opcode::iadd);
  } else {
    return false;
  }
  b.locals.store(index, b.method.code().instructions[next].pc);
  b.flow.keep_for_handlers();
  return true;
}

void step(Body& b, std::size_t& at) {
  const Instruction& i = b.method.code().instructions[at];
  b.expr.go_to(i);
  ++at;
  const bool known =
      constant_instruction(b, i) || b.stack.shuffle(i.opcode) || variable_instruction(b, i, at) ||
      number_instruction(b, i.opcode) || object_instruction(b, i) || call_instruction(b, i) ||
      dynamic_instruction(b, i) || array_instruction(b, i) || jump_instruction(b, i, at);
  if (!known) b.stack.unsupported(fmt::format("the instruction {}", mnemonic(i.opcode)));
}

ExprId lowered_block(Body& b, std::size_t index) {
  b.flow.begin(index);
  b.refs.begin_block();
  b.flow.keep_for_handlers();
  const BasicBlock& block = b.blocks.all[index];
  for (std::size_t at = block.first; at < block.end && !b.stack.is_finished();) step(b, at);
  if (!b.stack.is_finished()) b.stack.finish(b.flow.go(block.end));
  return b.flow.in_handlers(b.stack.block());
}

ExprId all_blocks(Body& b) {
  syntax::Blocks all;
  for (std::size_t i = 0; i < b.blocks.all.size(); ++i) {
    if (!b.flow.is_reached(i)) continue;
    const ExprId body = lowered_block(b, i);
    all.blocks.push_back({label(b.method.code().instructions[b.blocks.all[i].first].pc), body});
  }
  const bool is_straight = all.blocks.size() == 1 && b.blocks.all[0].next.empty();
  if (is_straight) return all.blocks[0].body;
  // Parameters go where the first block has them.
  b.locals.become(b.locals.at_entry());
  b.stack.all().clear();
  const ExprId enters = b.flow.go(0);
  if (!std::holds_alternative<syntax::Goto>(b.result.exprs[enters.index()].node))
    all.blocks.insert(all.blocks.begin(), {"start", enters});
  return b.expr.add(std::move(all));
}

ExprId in_variables(Body& b, ExprId body) {
  const auto& declared = b.variables.declared();
  if (declared.size() > kMostVariables)
    return b.expr.no_way(fmt::format("a method with {} variables", declared.size()));
  for (const Variables::Declared& v : std::views::reverse(declared)) {
    const ExprId value = b.expr.add(first_value(v.kind));
    body = b.expr.add(syntax::Let{{v.type, {}}, v.name, value, body});
  }
  return body;
}

ExprId as_constructor(Body& b, ExprId body) {
  const auto resolve = [](World& w, const MethodPlace& in) {
    return code_of(w.kept.begun(*in.owner));
  };
  return b.expr.add(syntax::Begin{{b.expr.hole(b.symbols.hole("begun", resolve)), body}});
}

ExprId around_initialiser(const HoleSite& at, const Klass& of) {
  World& world = at.world;
  const auto code = [&](std::string text) { return code_of(std::move(text))(at); };
  const Initialisers::Failing fails = world.initialisers.failing_initialiser(of);
  const ExprId before = code(fails.before);
  const ExprId above = code(world.initialisers.before_initialiser(of)), body = at.operands[0];
  syntax::Begin all{{above, body}};
  if (const std::string off = world.first_values.mark_statics(of, true); !off.empty())
    all = {{code(off), above, body, code(world.first_values.mark_statics(of, false))}};
  syntax::Try attempt{at.add(std::move(all)), {}, {}};
  attempt.handlers.push_back(
      {world.classes.type_name(object(std::string(kThrowable))), "thrown", code(fails.handler)});
  return at.add(syntax::Begin{{before, at.add(std::move(attempt))}});
}

ExprId as_initialiser(Body& b, ExprId body) {
  const auto resolve = [](World&, const MethodPlace& in) -> Filler {
    return [of = in.owner](const HoleSite& at) { return around_initialiser(at, *of); };
  };
  return b.expr.hole(b.symbols.hole("initialiser", resolve), {body});
}

}  // namespace

std::optional<RelocatableBody> relocatable_body(const MethodCode& method) {
  Body b(method);
  b.locals.name_parameters();
  b.flow.enter();
  while (const auto next = b.flow.next()) {
    if (method.is_late()) return {};
    lowered_block(b, *next);
  }
  b.variables.begin_pass();
  b.result.parameters = b.locals.name_parameters();
  b.expr.begin_last_pass();
  const ExprId body = in_variables(b, all_blocks(b));
  b.result.root = method.job.is_constructor   ? as_constructor(b, body)
                  : method.job.is_initialiser ? as_initialiser(b, body)
                                              : body;
  b.result.exprs.shrink_to_fit();
  b.result.symbols = b.symbols.take_resolvers();
  return std::move(b.result);
}

}  // namespace heapsum::lower
