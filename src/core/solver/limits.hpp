// SPDX-License-Identifier: Apache-2.0
// The reasons for an answer that a limit has cut short.
#pragma once

#include <heapsum/solver/chain.hpp>

namespace heapsum::solver {

inline constexpr const char* kTooMuchWork = "too much work";

/// Returns "interrupted", "out of memory" or "timeout", and else kTooMuchWork: the query has used up its own effort.
const char* reason_for_stop(const Budget& budget);

}  // namespace heapsum::solver
