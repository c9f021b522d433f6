// SPDX-License-Identifier: Apache-2.0
// How often a worker of a shared exploration reports to rank 0.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstddef>

namespace heapsum::explore {

/// A worker keeps so many of the states that it began with or gave away, since later units often lie below them. Without
/// them, workers that pass a deep chain back and forth would walk it again for each link.
inline constexpr std::size_t kMostRecent = 16;

using Pause = std::chrono::steady_clock::duration;

/// More ranks report less often, so that rank 0 gets a bounded number of reports a second.
inline Pause longest_pause(std::size_t ranks) {
  return std::chrono::seconds(static_cast<int>(1 + ranks / 64));
}

/// A kill loses the work since the last report, which is about a twentieth of a short run.
inline Pause pause_after(Pause elapsed, std::size_t ranks) {
  const Pause shortest = std::chrono::milliseconds(static_cast<int>(10 * ranks));
  return std::min(std::max(elapsed / 20, shortest), longest_pause(ranks));
}

}  // namespace heapsum::explore
