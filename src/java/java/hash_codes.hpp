// SPDX-License-Identifier: Apache-2.0
// The models of hash tables never read the hash code that a node of the input stores for a string or a box, nor the load factor.
// A JVM does, so they are filled in.
#pragma once

#include <heapsum/java/view.hpp>

namespace heapsum::java {

/// Changes nothing if the program runs the JDK's own code for its tables.
void complete_hash_tables(const JavaView& view, Heap& heap);

}  // namespace heapsum::java
