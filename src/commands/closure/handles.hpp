// SPDX-License-Identifier: Apache-2.0
// The objects that a caller can keep after a move, and the state for each choice among them.
#pragma once

#include "bounds.hpp"
#include "results.hpp"

namespace heapsum::closure {

class Handles {
 public:
  Handles(Bench& bench, Record& record, Bounds& bounds)
      : bench_(bench), record_(record), bounds_(bounds) {}

  /// Returns the object that the caller keeps after the call, or null.
  Location kept_result(const Transition& end);
  /// Adds the state with these roots, and those in which the caller also keeps a handle that they do not reach.
  void keep(const Transition& end, const Held& roots, Location result = {});

 private:
  /// Returns whether the caller can keep the object and use it.
  bool hand_out(const Run& run, const Move& move, Location object);
  bool is_only_read(const Run& run, Location handle, Reach reach);
  /// Returns the objects that the state holds.
  Held add(const Transition& end, const Held& roots, Location result);
  Held add_state(const Transition& end, State state, Location result);
  /// Completes the move of `end` and the facts with what the move does to the iterators that are held after it.
  void follow_iterators(const Transition& end, const Held& held, Location result, Facts& facts);

  Bench& bench_;
  Record& record_;
  Bounds& bounds_;
  const Surface& surface_ = bench_.surface;
  Findings& findings_ = record_.findings;
  std::set<std::string> inert_{};  // classes
};

}  // namespace heapsum::closure
