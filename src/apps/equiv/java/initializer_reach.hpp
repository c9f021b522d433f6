// SPDX-License-Identifier: Apache-2.0
// The methods that a static initializer may run, by rapid type analysis. An initializer has no arguments. So unless it reads
// objects from elsewhere, the only receivers are the objects that it allocates, also for the callbacks of the JDK.
#pragma once

#include <optional>
#include <set>
#include <string>

#include "version.hpp"

namespace heapsum::equiv {

/// Returns the methods of the program that the class's initializer may run, with itself but without the initializers of its
/// supertypes. Returns nothing if it may get other objects, or if it has a lambda.
std::optional<std::set<MemberName>> run_by_initializer(JavaVersion& version, const std::string& of);

}  // namespace heapsum::equiv
