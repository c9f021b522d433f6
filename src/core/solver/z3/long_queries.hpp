// SPDX-License-Identifier: Apache-2.0
// The work of Z3 beyond the flat rate of a query (stats.cpp). It comes from Z3's own count of steps, so no clock decides it.
#pragma once

#include <algorithm>
#include <cstdint>

namespace heapsum::solver {

class LongQueries {
 public:
  /// `counted_work` is that of Stats, or null.
  explicit LongQueries(std::uint64_t* counted_work) : counted_work_(counted_work) {}

  void charge(std::uint64_t steps) {
    if (counted_work_ == nullptr || steps <= kStepsOfFlatRate) return;
    const std::uint64_t excess = steps - kStepsOfFlatRate, waived = std::min(excess, free_steps_);
    free_steps_ -= waived;
    *counted_work_ += (excess - waived) / kStepsOfUnit;
  }

 private:
  static constexpr std::uint64_t kStepsOfFlatRate = 24'000, kStepsOfUnit = 4;

  std::uint64_t* counted_work_;
  // A few long queries do not change where a small limit stops a run.
  std::uint64_t free_steps_ = 400'000;
};

}  // namespace heapsum::solver
