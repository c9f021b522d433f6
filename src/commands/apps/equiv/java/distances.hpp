// SPDX-License-Identifier: Apache-2.0
// The distance of each method to the edit, by which walks and seeded calls spend their work.
//
// An edited method has 0, and a method that uses a field of the edited code has 1. Each call on the way to either adds 2. So a
// method with an even distance may run the edit, and one with an odd distance builds or shows its state.
#pragma once

#include <map>
#include <set>
#include <string>

#include <heapsum/callers/api.hpp>

#include "version.hpp"

namespace heapsum::equiv {

/// A method without an entry has nothing to do with the edit.
Distances distances_to(const std::set<MemberName>& edits, const ClassFiles& files);

/// Returns the least distance of a method in the class or inside it; kFar if there is none.
std::size_t distance_of_class(const Distances& distances, const std::string& name);
inline constexpr std::size_t kFar = ~std::size_t{0};

/// Returns the distances of the edits, and of these members by type (callers/members.hpp). A member is as near as the nearest method
/// that it may select, and one call farther than an edit among the members of its result.
std::map<std::string, std::size_t> distances_of_members(
    const Distances& distances, const std::map<std::string, std::set<std::string>>& members,
    callers::Api& api);

}  // namespace heapsum::equiv
