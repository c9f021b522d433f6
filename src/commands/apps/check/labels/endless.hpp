// SPDX-License-Identifier: Apache-2.0
// Recognises an endless loop in a concrete run: the state at the loop's jump repeats. Variables and fields that only count,
// as `n` in `while (x != 0) { n++; x >>= 1; }`, are not part of that state.
#pragma once

#include <cstdint>
#include <vector>

#include <heapsum/explore/concrete.hpp>

namespace heapsum::check {

struct EndlessRun {
  semantics::InputHeap input;
  std::vector<explore::Active>
      stack;  // at the head of the loop, the innermost first; empty if no loop is endless
};

/// Watches the run from about `after` steps on. In the result an int argument is 1 or -1 if that keeps the loop endless.
EndlessRun endless_run(const syntax::Program& program, const semantics::InputHeap& input,
                       std::uint64_t after);

/// Watches the run from about `after` steps on. Returns the head of a loop or the body of a recursion at which a state comes back.
std::optional<syntax::ExprId> repeated_state(const syntax::Program& program,
                                             const semantics::InputHeap& input,
                                             std::uint64_t after);

}  // namespace heapsum::check
