// SPDX-License-Identifier: Apache-2.0
// The loops of a checked program: each `while`, and each head of blocks, as block_order.hpp defines its loop.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include <heapsum/syntax/reach.hpp>

namespace heapsum::syntax {

/// The target of a jump: a block, or the head (0) or the end (1) of a `while`.
struct Label {
  ExprId owner{};
  std::uint32_t index = 0;
  auto operator<=>(const Label&) const = default;
};

/// Returns nothing for an expression that is no jump.
std::optional<Label> target_of(const Node& jump);

struct Loop {
  Label head{};
  std::set<std::uint32_t> blocks{};  // empty for a `while`
  std::vector<ExprId> bodies{};      // of its blocks, or the two parts of a `while`
  std::set<ExprId> code{};           // the parts of those
  std::vector<ExprId> back_edges{};  // the jumps in that code to the head
  std::vector<Label> exits{};
  std::set<LocalSlot> assigned{};
  bool has_one_entry = true;  // no jump from outside leads to another block than the head
};

/// Returns the loops among the parts of the expression that the graph's filter leaves, the outer ones first.
std::vector<Loop> loops_in(const Program& program, const CallGraph& code, ExprId whole);

}  // namespace heapsum::syntax
