// SPDX-License-Identifier: Apache-2.0
// Z3's deterministic measure of its work, which the parameter `rlimit` bounds.
#pragma once

#include <cstdint>

#include <z3++.h>

namespace heapsum::solver {

/// Returns the steps so far of all solvers that share this solver's context.
inline std::uint64_t z3_steps(const z3::solver& solver) {
  const z3::stats all = solver.statistics();
  for (unsigned i = 0; i < all.size(); ++i)
    if (all.key(i) == "rlimit count")
      return all.is_uint(i) ? all.uint_value(i) : static_cast<std::uint64_t>(all.double_value(i));
  return 0;
}

}  // namespace heapsum::solver
