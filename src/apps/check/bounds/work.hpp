// SPDX-License-Identifier: Apache-2.0
// What an exploration costs, by counts. What nobody asked for is limited so, and not by the clock: a busy machine gives the same verdicts.
#pragma once

#include <cstdint>

#include <heapsum/explore/engine.hpp>
#include <heapsum/solver/chain.hpp>

namespace heapsum::check {

/// About as many microseconds on an ordinary machine.
using Work = std::uint64_t;

/// For one question, where the work is limited: as solver::Limits counts.
inline constexpr unsigned kBriefEffort = 200;

inline Work work_of(const explore::Result& explored, const solver::Stats& asked) {
  constexpr Work kBeginning = 20'000, kStepsOfOne = 4, kQuestion = 10, kOfZ3 = 6'000;
  constexpr Work kGlance = 10, kSearch = 200;
  constexpr Work kUnanswered = Work{kBriefEffort} * 1000;
  return kBeginning + explored.steps / kStepsOfOne + kQuestion * asked.queries +
         kGlance * asked.glances + kSearch * (asked.sat + asked.orders + asked.parts) +
         kOfZ3 * (asked.z3 + asked.of_parts.z3) +
         kUnanswered * (asked.unknown + asked.of_parts.unknown);
}

}  // namespace heapsum::check
