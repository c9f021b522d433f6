// SPDX-License-Identifier: Apache-2.0
// Counts the bodies that this process has lowered from bytecode, for --stats. Nothing is decided by them.
#pragma once

#include <cstddef>

namespace heapsum::lower {

/// A body counts for the kind of program that needed it first.
struct Counts {
  struct Bodies {
    std::size_t lowered = 0;
    std::size_t distinct = 0;  // that no program of any kind had lowered before
  };
  Bodies stored{};   // that drivers call
  Bodies entries{};  // of the drivers themselves
  Bodies whole{};    // of closed programs
};

Counts counts();

}  // namespace heapsum::lower
