// SPDX-License-Identifier: Apache-2.0
// A task whose invariant is unfolded: whether it can be, and which of its paths count.
#pragma once

#include <heapsum/task/task.hpp>
#include <heapsum/unfold/unfolder.hpp>

namespace heapsum::task {

/// Returns the task with a plan, or else with the strategy `guard` and the reason for that.
Task with_unfolding(Task task);

/// Drops each ended path that has no valid input, and marks one for which that stays open.
explore::Keep confirming(const Task& task, unfold::Unfolder& unfolder);

/// Gives the path its folded calls, and says whether k may leave inputs out of it.
void add_folded(const Task& task, unfold::Unfolder& unfolder, const semantics::Config& ended,
                report::PathFinding& path);

/// True if `--invariant unfold` would unfold a recursion of the task's invariant.
bool could_unfold(const Task& task);

}  // namespace heapsum::task
