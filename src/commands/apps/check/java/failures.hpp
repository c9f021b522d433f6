// SPDX-License-Identifier: Apache-2.0
// What a failure of a lowered program means in Java.
#pragma once

#include <map>
#include <set>
#include <string>

#include <heapsum/programs/target.hpp>
#include <heapsum/semantics/config.hpp>
#include <heapsum/semantics/input_heap.hpp>

namespace heapsum::check {

/// `--property` leaves the outcome out. A run-time error that a handler or a `finally` throws again keeps its kind,
/// and an uncaught AssertionError is an assertion failure too.
bool is_left_out(const programs::Target& target, const semantics::Outcome& outcome,
                 const std::set<semantics::OutcomeKind>& ignored);

/// Returns the functions of Math that may take a result from the input, by the class of their results' list.
std::map<std::string, std::string> inexact_functions(const programs::Target& target);

/// Returns a function of Math whose result the run takes from the input instead of computing it, or an empty string.
std::string invented_function(const programs::Target& target, const semantics::InputHeap& input,
                              std::uint64_t most_steps);

}  // namespace heapsum::check
