// SPDX-License-Identifier: Apache-2.0
// The work counter: the cost of an exploration, computed from its steps and solver queries. A limit on work gives the
// same result on every machine, however busy it is.
#pragma once

#include <cstdint>

#include <heapsum/solver/chain.hpp>

namespace heapsum::task {

/// About as many microseconds on an ordinary machine.
using Work = std::uint64_t;

using solver::kBriefEffort;
using solver::kWorkOfEffort;
using solver::kWorkOfZ3;
/// The work of setting up one exploration.
inline constexpr Work kWorkOfSetup = 20'000;

/// Without the setup. A query without an answer counts as `effort`.
inline Work work_of(std::uint64_t steps, const solver::Stats& asked,
                    unsigned effort = kBriefEffort) {
  constexpr Work kStepsOfOne = 4;
  return steps / kStepsOfOne + solver::work_of(asked, effort);
}

}  // namespace heapsum::task
