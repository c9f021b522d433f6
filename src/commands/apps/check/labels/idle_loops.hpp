// SPDX-License-Identifier: Apache-2.0
// Searches for inputs that keep a loop in an idle iteration (analysis/loops.hpp). A method without such a loop costs no search.
#pragma once

#include <vector>

#include <heapsum/apps/check/check.hpp>

#include "attempt/request.hpp"
#include "targets/supply.hpp"

namespace heapsum::check {

/// Adds the endless loops that it confirms. A search that finds none adds no gap, since no verdict says that a method ends.
void add_idle_loops(Supply& supply, const Settings& settings, task::Deadline end,
                    jvm::Machine* java, std::vector<CheckedMethod>& checked);

}  // namespace heapsum::check
