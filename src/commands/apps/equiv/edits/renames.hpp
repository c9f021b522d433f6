// SPDX-License-Identifier: Apache-2.0
// Pairs the lambdas and the renamed private members of two versions by their content.
//
// No choice of pairs can hide a difference: the new version behaves alike under any distinct names for its private members.
// Members that serialization or a string of their class may name keep their names.
#pragma once

#include <map>
#include <string>

#include "java/version.hpp"

namespace heapsum::equiv {

/// Returns the names under which members of the new version are compared. Names that occur in `kept` are not paired.
std::map<MemberName, std::string> paired_members(const ClassFiles& files,
                                                 const std::vector<std::string>& kept);

}  // namespace heapsum::equiv
