// SPDX-License-Identifier: Apache-2.0
// A replay assigns the JDK's own fields, which the models of strings and builders do not have.
#pragma once

#include <heapsum/java/value.hpp>

namespace heapsum::java {

/// Returns the heap with bytes, a coder and a count in the place of each such array of chars.
Heap with_jdk_strings(const Heap& modelled);

}  // namespace heapsum::java
