// SPDX-License-Identifier: Apache-2.0
#include "idle_run.hpp"

#include <algorithm>
#include <map>
#include <optional>

#include <heapsum/blame/cause.hpp>
#include <heapsum/lower/block_labels.hpp>
#include <heapsum/lower/origin.hpp>
#include <heapsum/syntax/children.hpp>

namespace heapsum::check {

namespace {

std::optional<syntax::ExprId> blocks_in(const syntax::Program& program, syntax::ExprId body) {
  for (std::vector pending{body}; !pending.empty();) {
    const syntax::ExprId at = pending.back();
    pending.pop_back();
    if (std::holds_alternative<syntax::Blocks>(program[at].node)) return at;
    pending.append_range(syntax::children(program[at].node));
  }
  return {};
}

/// Overloads may share a name, so the line of the head has to agree too.
std::optional<LoweredLoop> in_blocks(const syntax::Program& program, syntax::ExprId blocks,
                                     const IdleLoop& idle) {
  std::map<std::string, syntax::ExprId> bodies;
  for (const syntax::Block& block : std::get<syntax::Blocks>(program[blocks].node).blocks)
    bodies.emplace(block.label, block.body);
  const classfile::Code& code = *idle.loop.in.method->code;
  const auto head = bodies.find(lower::label(code.instructions[idle.loop.head].pc));
  if (head == bodies.end()) return {};
  const std::uint32_t line = program.source.place(program[head->second].where.begin).line;
  LoweredLoop found{blocks, head->second, {}};
  bool has_line = false;
  std::optional<syntax::ExprId> block;
  for (std::size_t at = 0; at < code.instructions.size(); ++at) {
    const classfile::Pc pc = code.instructions[at].pc;
    if (const auto begun = bodies.find(lower::label(pc)); begun != bodies.end())
      block = begun->second;
    has_line |= block == found.head && code.line_of(pc).value_or(0) == line;
    if (block && (idle.progress.contains(at) || !idle.loop.body.contains(at)))
      found.busy.insert(*block);
  }
  return has_line ? std::optional(found) : std::nullopt;
}

}  // namespace

std::vector<LoweredLoop> lowered_loops(const java::JavaView& view,
                                       const std::vector<IdleLoop>& loops) {
  const syntax::Program& program = view.program();
  std::vector<LoweredLoop> all;
  for (const IdleLoop& idle : loops)
    for (const syntax::Method& m : program.methods) {
      if (m.kind == syntax::Method::Kind::abstract ||
          view.internal_name(m.owner) != idle.loop.in.owner->name ||
          !lower::may_be_lowered_as(idle.loop.in.method->name, m.name))
        continue;
      if (const auto blocks = blocks_in(program, m.body))
        if (auto loop = in_blocks(program, *blocks, idle)) all.push_back(*std::move(loop));
    }
  return all;
}

std::vector<explore::Active> idle_stack(const syntax::Program& program,
                                        const semantics::InputHeap& input, const LoweredLoop& loop,
                                        std::uint64_t steps) {
  // The first iteration may still see what was written before the loop.
  constexpr std::size_t kVisitsOfHead = 4;
  std::vector<explore::Active> stack;
  std::size_t visits = 0, depth = 0;
  bool ends = false;
  const auto see = [&](const guard::Terms&, const semantics::Config& c) {
    const auto* eval = std::get_if<semantics::Eval>(&c.control);
    if (eval == nullptr) return;
    const bool is_head = eval->expr == loop.head;
    if (is_head) visits = std::exchange(depth, c.kont.depth()) == c.kont.depth() ? visits + 1 : 1;
    if (c.kont.depth() < depth || loop.busy.contains(eval->expr)) visits = 0;
    if (is_head && visits == kVisitsOfHead) stack = blame::active_methods(program, c, loop.head);
  };
  explore::follow_concretely(program, input, steps, see,
                             [&](const guard::Terms&, const semantics::Config&) { ends = true; });
  if (ends || visits < kVisitsOfHead) stack.clear();
  return stack;
}

}  // namespace heapsum::check
