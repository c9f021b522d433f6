// SPDX-License-Identifier: Apache-2.0
// Advice on the options of a run. An empty string means that there is none.
#pragma once

#include <string>

#include <heapsum/report/findings.hpp>
#include <heapsum/task/task.hpp>

namespace heapsum::task {

/// Says why the default --k applies although the user gave a scope, if it keeps out heaps of that scope.
std::string note_on_scope(const Task& task);

/// Names faster options for a run that was slow or that a limit stopped. They must avoid the work that took most of the run,
/// and must win a brief trial.
std::string advice_on_speed(const Task& task, const report::Tail& tail);

}  // namespace heapsum::task
