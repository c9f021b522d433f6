// SPDX-License-Identifier: Apache-2.0
// Holds a finished search to the obligations that the code has, whichever members the surface has offered.
#pragma once

#include "surface.hpp"

namespace heapsum::closure {

/// `bounded` has the internal names of the classes for whose number of objects the search has dropped a state.
std::vector<Obstacle> omissions(const Surface& surface, const Evidence& found,
                                const std::set<std::string>& bounded);

/// Returns a method that may do something else without -ea.
std::optional<std::string> with_effects_in_assertion(const Surface& surface);

}  // namespace heapsum::closure
