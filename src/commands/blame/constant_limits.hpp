// SPDX-License-Identifier: Apache-2.0
// Finds the overruns that only a caller's short array explains. It is evidence for labels, and proves nothing.
#pragma once

#include "argument_flow.hpp"

namespace heapsum::blame {

/// The first line of the stack indexes an array argument of the entry by numeric arguments. Constants keep that index from being
/// negative or huge, and the code never looks at the array's length.
bool has_only_constant_limits(classfile::ClassPath& classes, const std::vector<CodeLine>& stack,
                              const ArgumentFlow& index);

}  // namespace heapsum::blame
