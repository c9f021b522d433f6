// SPDX-License-Identifier: Apache-2.0
// Finds the other Java sources whose JML bears on a source: its supertypes, and the classes that a source with JML uses.
#pragma once

#include <vector>

#include <heapsum/base/source.hpp>
#include <heapsum/programs/wanted.hpp>

namespace heapsum::programs {

/// Returns `own` and, behind it, those that are beside it or in a folder of the class path, as javac finds them.
std::vector<Source> with_related_sources(Source own, const Wanted& wanted);

}  // namespace heapsum::programs
