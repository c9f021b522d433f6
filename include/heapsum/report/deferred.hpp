// SPDX-License-Identifier: Apache-2.0
// From an ended state with deferred sets to a finding: its tests, its writes, its result, and the expansion of its heap.
#pragma once

#include <heapsum/report/describe.hpp>
#include <heapsum/semantics/machine.hpp>

namespace heapsum::report {

/// The finding has no number. `machine` has made the state.
PathFinding describe_deferred(DescribedPlaces& places, const semantics::Machine& machine,
                              const semantics::Config& ended, Formulas formulas);

/// The same, and the heap of the path's first state. Both use the same names.
std::pair<PathFinding, HeapPicture> describe_with_start(DescribedPlaces& places,
                                                        const semantics::Machine& machine,
                                                        const semantics::Config& ended,
                                                        Formulas formulas);

}  // namespace heapsum::report
