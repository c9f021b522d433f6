// SPDX-License-Identifier: Apache-2.0
// The costs of one exploration, recorded as the tree of the states that wait, which are the units that a worker can give away.
#pragma once

#include <cstdint>
#include <vector>

#include <heapsum/task/task.hpp>

namespace heapsum::simulation {

/// Times are in seconds.
struct Node {
  double own = 0;     // until its path ends
  double total = 0;   // with all its descendants
  double replay = 0;  // to walk its way again
  std::uint32_t parent = 0, depth = 0, way_bytes = 0;
  std::uint32_t first_child = 0, children = 0;  // in the order in which they are pushed
};

/// Explores depth first on one thread. Node 0 is the root. A subtree that costs less than `grain` becomes one node.
std::vector<Node> recorded(const task::Task& task, double grain);

}  // namespace heapsum::simulation
