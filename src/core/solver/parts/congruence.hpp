// SPDX-License-Identifier: Apache-2.0
// What equations of integers refute by themselves: operations give equal results of equal operands, whatever they compute
// (congruence closure). So a = h(x), b = h(x) and a & 15 = 4 contradict b & 15 ≠ 4, and no bit of h is looked at.
#pragma once

#include <span>
#include <vector>

#include <heapsum/guard/formula.hpp>

namespace heapsum::solver {

/// Some of the formulas that contradict each other in this way, of which none can be left out. Empty says nothing.
std::vector<guard::Formula> core_by_congruence(guard::Terms& terms,
                                               std::span<const guard::Formula> formulas);

}  // namespace heapsum::solver
