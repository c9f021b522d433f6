// SPDX-License-Identifier: Apache-2.0
// Replays a recorded exploration through the real scheduler, on simulated ranks with one thread each.
#pragma once

#include <cstdint>
#include <vector>

#include "recording.hpp"

namespace heapsum::simulation {

/// These are assumed, in seconds and bytes. The latency is half of the longest nap between two looks for a message.
struct Network {
  double latency = 1e-3;
  double service = 30e-6;  // of rank 0, for each message that it sends or takes
  double bytes_a_second = 1e9;
  double report_bytes = 1000;  // without ways and paths
};

/// Times are summed over all ranks, except for `wall` and `serving`.
struct Outcome {
  double wall = 0, useful = 0, replaying = 0, serving = 0;
  std::uint64_t units = 0;
};

/// Every recorded time is multiplied by `stretch`.
Outcome simulated(const std::vector<Node>& tree, semantics::PolicyName policy, double stretch,
                  std::size_t ranks, const Network& network);

}  // namespace heapsum::simulation
