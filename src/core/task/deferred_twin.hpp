// SPDX-License-Identifier: Apache-2.0
// Runs a summary with deferred sets along the decisions of a path with listed sets. Both have one path for each flow.
#pragma once

#include <optional>
#include <vector>

#include <heapsum/explore/flow.hpp>
#include <heapsum/task/engine.hpp>
#include <heapsum/task/task.hpp>

namespace heapsum::task {

class DeferredTwin {
 public:
  explicit DeferredTwin(const Task& task);  // which outlives it

  /// Returns the ended state with the same flow. Returns nothing for a merged path, and if the program needs listed sets.
  /// Paths that come in depth-first order share the work on their prefixes.
  std::optional<semantics::Config> of(const semantics::Config& ended);
  [[nodiscard]] const semantics::Machine& machine() const { return engine_.machine; }

 private:
  struct Pending {
    semantics::Config state;
    std::size_t events = 0, decisions = 0;  // that `flow` has taken in
    explore::FlowDigest flow{};
  };

  void push(Pending next);
  std::optional<Pending> take_along(const std::vector<explore::FlowDigest>& prefixes);

  guard::Terms terms_;
  Engine engine_;
  std::vector<Pending> pending_;  // the first in depth-first order is the last
};

}  // namespace heapsum::task
