// SPDX-License-Identifier: Apache-2.0
// Recognizes a concrete run that stays in the idle iterations of a loop.
#pragma once

#include <cstdint>
#include <set>
#include <vector>

#include <heapsum/analysis/loops.hpp>
#include <heapsum/explore/concrete.hpp>
#include <heapsum/java/view.hpp>

namespace heapsum::check {

/// A loop of the bytecode that may have an idle iteration.
struct IdleLoop {
  analysis::Loop loop;
  analysis::Instructions progress;
};

/// Such a loop in a lowered program.
struct LoweredLoop {
  syntax::ExprId blocks;          // of its method
  syntax::ExprId head;            // the body of its first block
  std::set<syntax::ExprId> busy;  // the bodies of the blocks that make progress, or lie outside
};

/// Returns nothing for a loop whose method the program lacks.
std::vector<LoweredLoop> lowered_loops(const java::JavaView& view,
                                       const std::vector<IdleLoop>& loops);

/// Returns the stack at the head of the loop, the innermost first, if the run is still in its idle iterations after so many steps.
std::vector<explore::Active> idle_stack(const syntax::Program& program,
                                        const semantics::InputHeap& input, const LoweredLoop& loop,
                                        std::uint64_t steps);

}  // namespace heapsum::check
