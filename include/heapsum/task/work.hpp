// SPDX-License-Identifier: Apache-2.0
// The work counter: the cost of an exploration, computed from its steps and solver queries. A limit on work gives the
// same result on every machine, however busy it is.
#pragma once

#include <cstdint>

#include <heapsum/solver/chain.hpp>

namespace heapsum::task {

/// About as many microseconds on an ordinary machine.
using Work = std::uint64_t;

/// The work of one unit of solver::Limits::effort.
inline constexpr Work kWorkOfEffort = 1000;
/// The effort for one query where there is little work to spend.
inline constexpr unsigned kBriefEffort = 200;
/// The work of setting up one exploration, and of one query that Z3 answers.
inline constexpr Work kWorkOfSetup = 20'000, kWorkOfZ3 = 6'000;

/// Without the setup. A query without an answer counts as `effort`.
inline Work work_of(std::uint64_t steps, const solver::Stats& asked,
                    unsigned effort = kBriefEffort) {
  constexpr Work kStepsOfOne = 4, kQuery = 10, kPropagation = 10, kSearch = 200, kIntegers = 2000;
  return steps / kStepsOfOne + asked.counted_work + kQuery * asked.queries +
         kPropagation * asked.glances + kSearch * (asked.sat + asked.orders + asked.parts) +
         kIntegers * asked.of_parts.integers +
         kWorkOfZ3 * (asked.z3 + asked.of_parts.ranges + asked.of_parts.z3) +
         kWorkOfEffort * (effort * asked.unknown + kBriefEffort * asked.of_parts.unknown);
}

}  // namespace heapsum::task
