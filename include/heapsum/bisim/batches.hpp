// SPDX-License-Identifier: Apache-2.0
// A right state with many left states is walked in batches, so that memory grows with the depth of the search and with the right
// paths, and not with the left states. What needs all batches is noted here: each right state represents a left one in some
// batch, and each right path counts once.
#pragma once

#include <cstdint>
#include <optional>
#include <unordered_map>

#include <heapsum/explore/engine.hpp>

namespace heapsum::bisim {

/// A right path between two forks. It is named by a hash of its forks.
struct Segment {
  using Id = std::uint64_t;
  Id parent = 0;
  std::uint64_t represented = 0;  // one more than the most steps at which it had a left state
  std::uint64_t alone = 0;        // one more than the most steps at which a batch had none
  bool has_ended = false, has_come_back = false;
  bool left_leaves_out = false,
       right_leaves_out = false;  // heaps, in the step at which the right state first does
  bool is_at_edge = false;        // a bound binds a lazier policy
  std::optional<explore::CutAt> cut{};

  void add(const Segment& other);
};
using Segments = std::unordered_map<Segment::Id, Segment>;

/// True if no batch had a left state for what the right state did. Requires that all batches have ended.
bool lacks_partner(const Segments& all, Segment::Id id);

}  // namespace heapsum::bisim
