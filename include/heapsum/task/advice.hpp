// SPDX-License-Identifier: Apache-2.0
// Advice on the options that go with a scope and an invariant. An empty string means that there is none.
#pragma once

#include <string>

#include <heapsum/report/findings.hpp>
#include <heapsum/task/task.hpp>

namespace heapsum::task {

/// Says why the default --k applies although the user gave a scope, if it keeps out heaps of that scope.
std::string note_on_scope(const Task& task);

/// Suggests the search if a limit has stopped a run whose paths the invariant has mostly excluded.
std::string advice_on_invariant(const Task& task, const report::Tail& tail);

}  // namespace heapsum::task
