// SPDX-License-Identifier: Apache-2.0
// The states that the walk holds.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include <heapsum/bisim/check.hpp>
#include <heapsum/semantics/expansion.hpp>

#include "recurrence.hpp"

namespace heapsum::bisim {

struct LeftState {
  semantics::Config state;
  std::size_t seen = 0;                 // events of its history before its last step
  std::vector<EvidencePtr> evidence{};  // of its last comparison, by completion
};

struct Batch {
  Segment::Id segment = 1;
  std::uint32_t splits = 0;  // on the way; 0: the pair has all left states of its right one

  /// The batches that wait on a long way are small.
  [[nodiscard]] std::size_t most_states() const {
    return std::size_t{1024} >> std::min(splits, 4U);
  }
};

struct Pair {
  semantics::Config right;
  std::vector<LeftState> left{};
  VisitPtr visited{};  // on the way to it
  Route route{};       // only where walks share their work
  Batch batch{};
};

/// A successor of a pair's right state, and the left states that it represents.
struct Candidate {
  Pair pair;
  std::vector<semantics::Event> decisions;
  std::vector<semantics::Config> states{};  // that represent: itself, or its completions
  bool is_open = false;  // they are too many, or the solver cannot tell: nothing more is asked
  std::vector<std::unique_ptr<Representer>> representers{};
  std::optional<semantics::deferred::Expansion> expansion{};
};

/// The origin of a pair.
struct Way {
  std::optional<semantics::Config> from{};  // the right state; none: it is a start
  VisitPtr visited{};
  Route route{};
  Batch batch{};
};

}  // namespace heapsum::bisim
