// SPDX-License-Identifier: Apache-2.0
// Finds the code that can get at the elements which a class inherits from a collection of the JDK.
#pragma once

#include "elements.hpp"

namespace heapsum::assumptions {

/// Returns the calls of inherited methods that the readers make on objects of the class. Returns nothing if they may hand such
/// an object to the JDK in another way, or read the JDK's fields.
std::optional<ContainerCalls> inherited_calls(OwnCode& code, const Klass& heir,
                                              const Readers& readers);

}  // namespace heapsum::assumptions
