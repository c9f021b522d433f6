// SPDX-License-Identifier: Apache-2.0
// Evaluates a path with deferred sets on a concrete heap, entry by entry and without a solver.
#pragma once

#include <optional>

#include <heapsum/semantics/expansion.hpp>

#include "represents.hpp"

namespace heapsum::testing {

/// Returns nothing if the heap fails a test of the path, or if the part that the path reads exceeds k or a scope.
std::optional<Instance> instance_of(const semantics::Machine& machine,
                                    const semantics::Config& ended,
                                    const semantics::deferred::Expansion& expansion,
                                    const semantics::InputHeap& heap);

}  // namespace heapsum::testing
