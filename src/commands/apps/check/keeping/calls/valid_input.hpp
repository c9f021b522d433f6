// SPDX-License-Identifier: Apache-2.0
// A pass needs a valid input. Where the search finds none within its bounds, a constructor may build one.
#pragma once

#include <heapsum/projects/project.hpp>
#include <heapsum/task/task.hpp>

namespace heapsum::check {

/// Some call of a constructor yields a receiver for the target's method that satisfies all its invariants.
bool builds_valid_input(const programs::Project& project, const programs::Target& target,
                        const task::Budget& budget, task::Deadline end);

}  // namespace heapsum::check
