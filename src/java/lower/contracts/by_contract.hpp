// SPDX-License-Identifier: Apache-2.0
// Methods that are run by their contract: what the contract asks is made part of the program, the bytecode is not.
#pragma once

#include <set>
#include <string>

#include <heapsum/lower/callee.hpp>

#include "world/world.hpp"

namespace heapsum::lower {

/// The contract of the method, where calls of it are to be run by that; nullptr: it runs as it is written.
const CalleeContract* contract_of(const World& world, const MethodPlace& place);
/// syntax::apply_contracts makes a body of it later.
syntax::Contract attached(World& world, const MethodPlace& place, const CalleeContract& contract);

// A contract may say that any object of a class is modified. A call by it changes none of them: it leaves a mark, after which their
// fields may not be read. So a caller that leaves the class to its owner pays nothing for it, and another is told.

/// The classes that a call may mark.
std::set<std::string> marked_classes(const World& world);
/// "The class is marked", in Javalite.
std::string is_marked(World& world, const std::string& of);
/// What comes before a read of a field of the class, in Javalite; empty: nothing.
std::string before_read(World& world, const std::string& of);

}  // namespace heapsum::lower
