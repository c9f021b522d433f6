// SPDX-License-Identifier: Apache-2.0
// The parts of a finding that do not depend on how a state keeps its heap.
#pragma once

#include <vector>

#include <heapsum/report/describe.hpp>

#include <heapsum/report/describe/naming.hpp>

namespace heapsum::report {

/// Returns the outcome, its location and the reservations.
PathFinding outline_of(DescribedPlaces& places, const Naming& naming,
                       const semantics::Config& ended);
std::vector<Decision> decisions(DescribedPlaces& places, const Naming& naming,
                                const std::vector<semantics::Event>& events);

}  // namespace heapsum::report
