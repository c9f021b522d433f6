// SPDX-License-Identifier: Apache-2.0
// What a property of JUnit-Quickcheck says of its parameters: `void holds(@InRange(minInt = 0, maxInt = 9) int digit)`.
#pragma once

#include <string>
#include <vector>

#include "java/java.hpp"

namespace heapsum::lower {

/// Conditions in Javalite on the parameter, which has this name there. None where it is no number of a primitive type.
std::vector<std::string> range_of(const MethodPlace& place, std::size_t parameter,
                                  const std::string& name);

}  // namespace heapsum::lower
