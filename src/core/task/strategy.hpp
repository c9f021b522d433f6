// SPDX-License-Identifier: Apache-2.0
// --invariant auto tries `run` and `search` at small bounds, and chooses by their work. So the choice is the same on every machine.
//
// `search` starts dearer and often grows more slowly, so the leader at small bounds may lose at large ones. The choice therefore
// rests on the ratio of their work, extrapolated to the bounds of the task.
#pragma once

#include <heapsum/task/task.hpp>

namespace heapsum::task {

/// Takes one task in two forms. Returns whether `rival` is likely to take clearly less work than `favourite`.
bool is_cheaper(const Task& rival, const Task& favourite);

}  // namespace heapsum::task
