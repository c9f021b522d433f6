// SPDX-License-Identifier: Apache-2.0
// Explores a symbolic driver, and gives the values of each path that takes a new branch or ends at a new source location.
#pragma once

#include <heapsum/calls/pool.hpp>

namespace heapsum::calls {

struct SolverWish {
  std::string file;  // only its branches count
  task::Work work;
  cage::Patience patience;
};

struct Solved {
  std::vector<jvm::Draws> inputs{};
  task::Work work = 0;
};

Solved solved(const drivers::Drivers& drivers, const drivers::Driver& driver,
              const SolverWish& wish);

}  // namespace heapsum::calls
