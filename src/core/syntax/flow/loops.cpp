// SPDX-License-Identifier: Apache-2.0
#include <heapsum/syntax/loops.hpp>

#include <algorithm>
#include <map>
#include <ranges>

#include <heapsum/syntax/block_order.hpp>
#include <heapsum/syntax/children.hpp>

namespace heapsum::syntax {
namespace {

/// Fills in what follows from the bodies.
Loop with_code(const Program& program, const CallGraph& code, Loop loop) {
  for (const ExprId body : loop.bodies) loop.code.insert_range(code.parts(body));
  for (const ExprId e : loop.code) {
    if (const auto* assign = std::get_if<Assign>(&program[e].node))
      loop.assigned.insert(assign->slot);
    const std::optional<Label> to = target_of(program[e].node);
    if (!to || loop.code.contains(to->owner)) continue;
    if (*to == loop.head)
      loop.back_edges.push_back(e);
    else if ((to->owner != loop.head.owner || !loop.blocks.contains(to->index)) &&
             !std::ranges::contains(loop.exits, *to))
      loop.exits.push_back(*to);
  }
  return loop;
}

std::vector<Loop> loops_of_blocks(const Program& program, const CallGraph& code, ExprId owner) {
  const std::vector<Block>& blocks = std::get<Blocks>(program[owner].node).blocks;
  const BlockOrder order(program, owner);
  std::map<std::uint32_t, Loop> by_head;
  for (std::uint32_t b = 0; b < blocks.size(); ++b)
    for (const std::uint32_t head : order.loops_around(b)) {
      Loop& loop = by_head[head];
      loop.head = {owner, head};
      loop.blocks.insert(b);
      loop.bodies.push_back(blocks[b].body);
    }
  const auto note_jump = [&](std::optional<std::uint32_t> from, std::uint32_t to) {
    for (const std::uint32_t head : order.loops_around(to))
      by_head[head].has_one_entry &= to == head || (from && by_head[head].blocks.contains(*from));
  };
  note_jump(std::nullopt, 0);
  for (std::uint32_t b = 0; b < blocks.size() && !by_head.empty(); ++b)
    for (const ExprId e : code.parts(blocks[b].body))
      if (const auto to = target_of(program[e].node); to && to->owner == owner)
        note_jump(b, to->index);
  std::vector<Loop> all;
  for (Loop& loop : by_head | std::views::values)
    all.push_back(with_code(program, code, std::move(loop)));
  return all;
}

}  // namespace

std::optional<Label> target_of(const Node& jump) {
  if (const auto* e = std::get_if<Goto>(&jump)) return Label{e->blocks, e->target};
  if (const auto* e = std::get_if<ContinueLoop>(&jump)) return Label{e->loop, 0};
  if (const auto* e = std::get_if<BreakLoop>(&jump)) return Label{e->loop, 1};
  return std::nullopt;
}

std::vector<Loop> loops_in(const Program& program, const CallGraph& code, ExprId whole) {
  std::vector<Loop> all;
  for (const ExprId e : code.parts(whole)) {
    const Node& node = program[e].node;
    if (std::holds_alternative<While>(node))
      all.push_back(
          with_code(program, code, {.head = {e, 0}, .bodies = children(node), .exits = {{e, 1}}}));
    if (std::holds_alternative<Blocks>(node))
      all.append_range(loops_of_blocks(program, code, e) | std::views::as_rvalue);
  }
  return all;
}

}  // namespace heapsum::syntax
