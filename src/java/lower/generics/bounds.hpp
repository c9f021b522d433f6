// SPDX-License-Identifier: Apache-2.0
// All the bounds of a type variable. Its erasure is only the first, so javac casts a value to reach the others [jls, 4.6].
#pragma once

#include <vector>

#include "generics.hpp"

namespace heapsum::lower {

/// Returns the classes and interfaces that bound the type in code of the method; none unless it is a type variable.
std::vector<GenericType> bounds_of(Hierarchy& hierarchy, const Generic& type,
                                   const MethodPlace& in);

}  // namespace heapsum::lower
