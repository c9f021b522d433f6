// SPDX-License-Identifier: Apache-2.0
// The methods that a static initializer may run, by rapid type analysis. An initializer has no arguments. So unless it reads
// objects from elsewhere, the only receivers are the objects that it allocates, also for the callbacks of the JDK.
#pragma once

#include <set>
#include <string>

#include "version.hpp"

namespace heapsum::equiv {

/// The class's initializer is one of the methods or may run one. The initializers of its superclasses do not count.
bool initializer_may_run(JavaVersion& version, const std::string& of,
                         const std::set<MemberName>& methods);

}  // namespace heapsum::equiv
