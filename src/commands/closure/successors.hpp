// SPDX-License-Identifier: Apache-2.0
// The successors of a state: the calls that a caller can make in it, and the objects that the caller can drop.
#pragma once

#include "handles.hpp"

namespace heapsum::closure {

class Successors {
 public:
  Successors(Bench& bench, Record& record, Frontier& frontier, Bounds& bounds, Judge& judge)
      : bench_(bench),
        record_(record),
        frontier_(frontier),
        judge_(judge),
        handles_(bench, record, bounds) {}

  /// Makes the moves of the turn. The judge sees each end of a call before the states after it are added.
  void expand(Frontier::Turn turn);

 private:
  void enter(std::size_t state);
  bool keeps_invariants(std::size_t state);
  bool is_due(const Member& m);
  bool may_wait(const Move& move);
  bool is_in_turn(const Move& move, Frontier::Turn turn);
  void call(Move move);
  void make(const Move& move);
  /// Returns the paths without an obstacle.
  std::vector<Run> paths_of(const Move& move);
  void note_obstacle(const Run& run, const Move& move);
  bool has_new_constants(Run& run);
  void go_on(Run& run, Move move);

  Bench& bench_;
  Record& record_;
  Frontier& frontier_;
  Judge& judge_;
  Handles handles_;
  const Surface& surface_ = bench_.surface;
  Findings& findings_ = record_.findings;
  const bool are_apart_ = surface_.keeps_objects_apart();
  Start start_{{bench_.world.start()}};  // of the state that is being expanded
  std::map<const Member*, task::Work> in_vain_{};
};

}  // namespace heapsum::closure
