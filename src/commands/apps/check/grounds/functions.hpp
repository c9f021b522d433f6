// SPDX-License-Identifier: Apache-2.0
// A function of the program is an entry unless all its uses are known. Its counterexample may then have arguments that it never
// gets, so a check of the object that callers get decides whether it counts.
#pragma once

#include <set>
#include <vector>

#include <heapsum/apps/check/check.hpp>

#include "attempt/checked_method.hpp"
#include "targets/supply.hpp"

namespace heapsum::check {

/// A failure stays if calls on that object reproduce it, and goes if they are proved safe. Otherwise it is a gap, unless a flow
/// to a caller is known. Returns the facts that those proofs trust.
std::set<report::TrustedFact> judge_functions(const Supply& supply, const Settings& settings,
                                              task::Clock::time_point begin,
                                              std::vector<CheckedMethod>& checked);

/// Returns the references to methods of the JDK that a method may return inside a stream, a comparator or a function.
std::set<report::UncheckedMethod> wrapped_references(const programs::Project& project);

}  // namespace heapsum::check
