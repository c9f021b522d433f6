// SPDX-License-Identifier: Apache-2.0
// The models of `equals` and `hashCode` by identity, in a program where several objects may stand for one shared object.
#pragma once

#include <string>

#include "world/world.hpp"

namespace heapsum::lower {

/// The model of Object.equals knows no stand-ins; its bytecode is lowered with them.
bool compares_shared_objects(World& world, const MethodPlace& place);
/// Returns the method's model, extended to shared objects if it depends on identity.
std::string with_shared_objects(World& world, const MethodPlace& place, std::string model);

}  // namespace heapsum::lower
