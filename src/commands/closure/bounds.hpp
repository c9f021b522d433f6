// SPDX-License-Identifier: Apache-2.0
// Admits the states within the bounds on size and width to the frontier, and notes what the others would have added.
#pragma once

#include "bench.hpp"
#include "record.hpp"
#include "transition.hpp"

namespace heapsum::closure {

class Bounds {
 public:
  Bounds(Bench& bench, Record& record, Frontier& frontier, Listener& listener)
      : bench_(bench), record_(record), frontier_(frontier), listener_(listener) {}

  /// Goes back to the first bound on size. That on width stays.
  void restart();
  /// The move has led to the state, at the end of the run.
  void offer(const Run& run, const Move& move, State state);
  /// Raises the bound on size by one. The states with a successor beyond the old one get another turn.
  void raise();

  [[nodiscard]] std::uint32_t size() const { return bound_; }
  /// The states with a successor beyond the bound on size.
  [[nodiscard]] const std::set<std::size_t>& at_bound() const { return at_bound_; }
  /// The classes of which such a successor had too many objects.
  [[nodiscard]] const std::set<std::string>& bounded() const { return bounded_; }

 private:
  /// The state has an array of that length with uncertain cells.
  bool admits_width(const Run& run, const Move& move, std::uint32_t width);

  Bench& bench_;
  Record& record_;
  Frontier& frontier_;
  Listener& listener_;
  std::uint32_t bound_ = kNodes;
  std::uint32_t width_ = 0;  // the bound on State::width, once a state has exceeded kNodes
  std::set<std::size_t> at_bound_{};
  std::set<std::string> bounded_{};
};

}  // namespace heapsum::closure
