// SPDX-License-Identifier: Apache-2.0
// Random walks that test the checker of each live object after every call (docs/reference/invariants.md).
#pragma once

#include <vector>

#include <heapsum/apps/check/check.hpp>
#include <heapsum/apps/check/states.hpp>

#include "sequence.hpp"

namespace heapsum::check {

enum class WalkEffort : std::uint8_t { brief, thorough };

/// Returns the classes whose objects have a checker, and that callers can build.
std::vector<std::string> classes_with_checkers(const programs::TargetList& list, callers::Api& api);

/// Returns the shortest calls for each method that breaks a checker or crashes.
std::vector<BreakingCalls> walk_with_checkers(const programs::TargetList& list,
                                              const Settings& settings, StateSearcher& searcher,
                                              WalkEffort effort);

}  // namespace heapsum::check
