// SPDX-License-Identifier: Apache-2.0
// Reads a program with the code that its paths call, which is often a hundredth of what its entry could call.
#pragma once

#include <heapsum/task/task.hpp>

namespace heapsum::task {

/// Paths are reported as they are found, so brief explorations find the code beforehand. A run that outlasts them gets all code.
Result<programs::Target, std::string> read_for(const programs::Wanted& wanted,
                                               const Settings& settings);

}  // namespace heapsum::task
