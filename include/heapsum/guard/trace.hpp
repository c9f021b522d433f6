// SPDX-License-Identifier: Apache-2.0
// A trace records what a path with deferred sets has read, written and decided. This header has only the handle that a state
// holds; trace/entries.hpp defines the entries, and trace/view.hpp reads them.
#pragma once

#include <memory>

namespace heapsum::guard {

struct TraceLink;
class TraceOracle;

/// Copies share their entries. The trace is empty in a state whose sets are not deferred.
struct Trace {
  std::shared_ptr<TraceLink> newest{};
  std::shared_ptr<void> memo{};  // the oracle's notes on a prefix; no answer depends on them

  [[nodiscard]] bool empty() const { return !newest; }
};

}  // namespace heapsum::guard
