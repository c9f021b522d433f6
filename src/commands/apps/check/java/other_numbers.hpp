// SPDX-License-Identifier: Apache-2.0
// A search for numbers on which the real functions of Math fail, where a path has assumed their results.
#pragma once

#include <cstdint>
#include <optional>

#include <heapsum/apps/check/replay.hpp>
#include <heapsum/programs/target.hpp>
#include <heapsum/semantics/input_heap.hpp>

namespace heapsum::check {

/// Returns the input with other numbers, on which the concrete machine fails at the site. The search is seeded, and tries fewer
/// inputs if the path has many steps.
std::optional<semantics::InputHeap> with_other_numbers(const programs::Target& target,
                                                       const semantics::InputHeap& input,
                                                       const Site& site, std::uint64_t steps);

}  // namespace heapsum::check
