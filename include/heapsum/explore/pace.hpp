// SPDX-License-Identifier: Apache-2.0
// How often a worker of a shared exploration reports to rank 0.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstddef>

#include <heapsum/explore/way.hpp>
#include <heapsum/semantics/policy_name.hpp>

namespace heapsum::explore {

/// A worker keeps so many of the states that it began with or gave away, since later units often lie below them. Without
/// them, workers that pass a deep chain back and forth would walk it again for each link.
inline constexpr std::size_t kMostRecent = 16;

inline constexpr std::size_t kLongestTrail = 256;

/// A way that has turned at each of its last forks runs along a chain, such as the lengths of a list. Its worker follows the
/// chain for as many links again, and so has side branches to give away. A chain of n links then changes hands log n times.
/// The lazy policies have such ways in any wide tree, where following them would leave only tiny branches to give away.
inline std::size_t links_ahead(const Way& way, semantics::PolicyName policy) {
  if (policy != semantics::PolicyName::summary) return 0;
  constexpr std::size_t kShortestChain = 8;
  const auto gap =
      std::adjacent_find(way.turns.rbegin(), way.turns.rend(),
                         [](Turn later, Turn earlier) { return later.after != earlier.after + 1; });
  const auto links = static_cast<std::size_t>(gap - way.turns.rbegin());
  return links < kShortestChain ? 0 : links;
}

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
