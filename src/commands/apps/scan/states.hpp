// SPDX-License-Identifier: Apache-2.0
// The last pass of a scan: the search of `check --inputs built`, on each linked class.
#pragma once

#include <heapsum/apps/check/attempt.hpp>

#include "collection.hpp"
#include "methods.hpp"

namespace heapsum::scan {

struct LinkedClasses {
  std::vector<report::ScannedStates> covered{};
  std::vector<std::pair<programs::Entry, Failed>> failures{};
};

/// It takes the time that the other passes have left, and has work of its own.
LinkedClasses search_states(const programs::Project& project, const Group& group,
                            const Collection& collection, const check::Attempt& attempt);

}  // namespace heapsum::scan
