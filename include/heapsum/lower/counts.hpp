// SPDX-License-Identifier: Apache-2.0
// Counts the bodies that this process has lowered from bytecode, for --stats. Nothing is decided by them.
#pragma once

#include <cstddef>

namespace heapsum::lower {

struct Counts {
  struct Bodies {
    std::size_t lowered = 0, distinct = 0;
  };
  Bodies stored{};   // into a store
  Bodies entries{};  // of the programs that were linked from a store, which does not keep them
  Bodies whole{};    // into programs of their own
};

Counts counts();

}  // namespace heapsum::lower
