// SPDX-License-Identifier: Apache-2.0
// --invariant auto tries `run` and `search` at small bounds, and chooses by their work. So the choice is the same on every machine.
#pragma once

#include <heapsum/task/task.hpp>

namespace heapsum::task {

/// Takes one task in two forms. Returns whether `rival` takes clearly less work than `favourite`.
bool is_cheaper(const Task& rival, const Task& favourite);

}  // namespace heapsum::task
