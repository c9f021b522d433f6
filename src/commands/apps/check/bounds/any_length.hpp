// SPDX-License-Identifier: Apache-2.0
// Arrays and texts of any length, where only their first elements matter: `if (s.length() > 3) return;`.
#pragma once

#include "beyond_bounds.hpp"

namespace heapsum::check {

struct AnyLength {
  BeyondBounds shown{};  // nothing where a path was cut, or something else was left out
  task::Work work = 0;
  /// Paths, if nothing was left out. A search within bounds that has as many has seen each of them.
  std::optional<std::uint64_t> complete{};
};

/// Explores the task again with free lengths (semantics::Bounds), until it is seen to be of no use.
AnyLength for_any_length(task::Task task, task::Work most);

}  // namespace heapsum::check
