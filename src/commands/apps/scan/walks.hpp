// SPDX-License-Identifier: Apache-2.0
// The pass of random walks, for failures that need more calls than a driver makes.
#pragma once

#include "concrete.hpp"

namespace heapsum::scan {

/// The failure of a walk is not due to its environment, and is not a long recursion, which may just try all cases.
bool is_of_program(const jvm::FailedRun& run);

/// Returns nothing unless the class has state and callers can create it. `law` is that of the goals, if they have one.
std::optional<jvm::WalkWish> walks_for(const Group& group, const std::string& of_class,
                                       const drivers::LawCase* law);

/// Runs the walks of the search. A failure goes to the goal of its last call on the instance.
Found run_walks(const ConcreteContext& context, const Search& search,
                const check::Attempt& attempt);

}  // namespace heapsum::scan
