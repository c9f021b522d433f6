// SPDX-License-Identifier: Apache-2.0
// The operands with which a member is called in a state.
#pragma once

#include "frontier.hpp"

namespace heapsum::closure {

/// Returns each combination of a receiver and arguments. Only the first instance is a receiver, since the two can be swapped.
std::vector<std::vector<From>> operands_of(World& world, const Surface& surface,
                                           const Member& member, const Start& start);

/// Returns why these combinations do not cover all calls of the member; none if they do.
std::optional<Obstacle> lack_of_operands(const Surface& surface, const std::string& owner,
                                         const Member& member);

/// Adds the symbols and elements for an item of the menu to the run.
std::vector<Value> values_of(World& world, ExprId item, const std::vector<From>& operands,
                             Start& start);

}  // namespace heapsum::closure
