// SPDX-License-Identifier: Apache-2.0
// The laws of containers and of collections, in the service of `check --keeps`: a fixed series of drivers for each class.
#pragma once

#include <string>
#include <vector>

#include <heapsum/apps/scan/scan.hpp>

#include "collection.hpp"

namespace heapsum::scan {

/// Returns the wrong results of each class, those with the fewest calls first. `settings` has the JVMs, and the limit on work.
std::vector<check::WrongResult> wrong_results_of(const programs::Project& project,
                                                 const std::vector<std::string>& classes,
                                                 const Settings& settings,
                                                 const Collection& collection, task::Deadline end);

}  // namespace heapsum::scan
