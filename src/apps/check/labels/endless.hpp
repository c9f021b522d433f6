// SPDX-License-Identifier: Apache-2.0
// Recognises an endless loop in a concrete run: the state at the loop's jump repeats. Variables and fields that only count,
// as `n` in `while (x != 0) { n++; x >>= 1; }`, are not part of that state.
#pragma once

#include <cstdint>
#include <vector>

#include <heapsum/explore/concrete.hpp>

namespace heapsum::check {

/// Returns the active methods at the head of the loop, the innermost first, or nothing. The run is watched from about
/// `after` steps on.
std::vector<explore::Active> endless_loop(const syntax::Program& program,
                                          const semantics::InputHeap& input, std::uint64_t after);

}  // namespace heapsum::check
