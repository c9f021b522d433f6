// SPDX-License-Identifier: Apache-2.0
// The backward slice of the tests of a loop.
#pragma once

#include <heapsum/analysis/loops.hpp>

namespace heapsum::analysis {

/// The callees that the analyses of a loop look into.
inline constexpr std::size_t kMostCalleesOfLoop = 200;

struct Slice {
  std::set<std::size_t> locals{};  // by slot
  Instructions instructions{};  // the allocations, and those of the loop that read the heap or call

  /// Returns those of the instructions that are in the loop.
  [[nodiscard]] std::vector<Point> points_in(const Loop& loop) const;
};

/// Returns what the jumps, indices and divisors of the loop depend on, together with these calls.
Slice slice_of_tests(const Loop& loop, const Instructions& calls = {});

std::vector<Point> points_of(const Loop& loop);

/// Some iteration runs none of these instructions.
bool can_avoid(Code& code, const Loop& loop, const Instructions& avoided);

}  // namespace heapsum::analysis
