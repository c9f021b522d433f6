// SPDX-License-Identifier: Apache-2.0
// The inputs and checks that a program lacks, and that no proof of its method can make up for.
#pragma once

#include <string>
#include <vector>

#include <heapsum/programs/target.hpp>

namespace heapsum::programs {

/// Returns Target::not_checked and unknown_classes(), without the doubts about the methods of stubs. A proof with abstract models
/// refuses each call of such a method, so it shows that none runs.
std::vector<std::string> gaps_beside_stubs(const Target& target);

}  // namespace heapsum::programs
