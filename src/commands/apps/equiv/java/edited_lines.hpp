// SPDX-License-Identifier: Apache-2.0
// The edited lines of the new version, and whether calls on a JVM have run them.
#pragma once

#include <heapsum/calls/branches.hpp>

#include "version.hpp"

namespace heapsum::equiv {

/// Returns a sentence about the lines of these methods, from the branches that the calls have taken. It is empty if they have no lines.
std::string coverage_of_edits(const std::set<MemberName>& edits, const ClassFiles& files,
                              const calls::Goals& taken);

}  // namespace heapsum::equiv
