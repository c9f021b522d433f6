// SPDX-License-Identifier: Apache-2.0
// What stops a search that has a budget.
#pragma once

#include <cstdint>

#include <heapsum/explore/engine.hpp>

namespace heapsum::explore {

/// Stop::finished where the budget leaves something. `further` is other work, in steps.
inline Stop spent(const Budget& budget, std::uint64_t ended, std::uint64_t steps,
                  std::uint64_t further = 0) {
  if (const Limit limit = budget.reached(); limit != Limit::none) return stop_at(limit);
  if (budget.is_out_of_work && budget.is_out_of_work(steps + further)) return Stop::max_work;
  if (budget.max_steps && steps >= *budget.max_steps) return Stop::max_steps;
  if (budget.max_paths && ended >= *budget.max_paths) return Stop::max_paths;
  return Stop::finished;
}

}  // namespace heapsum::explore
