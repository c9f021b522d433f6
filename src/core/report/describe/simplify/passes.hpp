// SPDX-License-Identifier: Apache-2.0
// The translation of one path after the other. A fact that comes late calls for another pass, which begins with the facts up to
// it. The paths that share that fact also share that pass.
#pragma once

#include <memory>
#include <vector>

#include "describe/simplify/translation.hpp"

namespace heapsum::report {

class Passes {
 public:
  Passes(const FrontEnd& source, const semantics::Machine& machine)
      : source_(source), machine_(machine) {}

  /// Returns the last pass over the state's trace, and leaves the view there.
  Translation& follow(const semantics::Config& ended);
  /// Returns what that pass has in common with the last pass over the path before.
  [[nodiscard]] Translation::Sizes kept() const { return kept_; }
  /// Returns the events that have the tests of the trace.
  [[nodiscard]] const std::vector<semantics::Event>& events() const { return events_; }

 private:
  TracePrefix move_to(const semantics::Config& ended);

  const FrontEnd& source_;
  const semantics::Machine& machine_;
  std::shared_ptr<guard::TraceLink> newest_;
  semantics::History history_;
  std::vector<semantics::Event> events_;
  std::vector<std::size_t> positions_;  // of those events in the history
  std::vector<std::unique_ptr<Translation>> passes_;
  std::size_t count_ = 0;  // of the passes over the last path; the others are spare
  Translation::Sizes kept_;
};

}  // namespace heapsum::report
