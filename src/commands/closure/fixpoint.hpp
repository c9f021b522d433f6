// SPDX-License-Identifier: Apache-2.0
// Gives turns to the states of the frontier until none within a scope waits, and knows up to which sizes that holds.
#pragma once

#include "successors.hpp"

namespace heapsum::closure {

class Fixpoint {
 public:
  Fixpoint(Bench& bench, Record& record, Judge& judge, Listener& listener)
      : bench_(bench), record_(record), judge_(judge), listener_(listener) {}

  /// Forgets all states, and explores those within the first bounds.
  void explore();
  /// Returns false if the search was stopped, has to start again, or has reached that work.
  bool drain(Frontier::Scope scope, std::optional<task::Work> until = {});
  void raise_bound() { bounds_.raise(); }

  [[nodiscard]] const Frontier& frontier() const { return frontier_; }
  [[nodiscard]] const Bounds& bounds() const { return bounds_; }
  /// Up to these, every state has had its turn. They are 0 until the search has ended once.
  [[nodiscard]] Sizes sizes() const { return sizes_; }
  /// Returns Evidence::nodes and Evidence::with_handles.
  [[nodiscard]] Sizes reached() const {
    return sizes_.nodes > 0 ? sizes_ : Sizes{passed_rank_, kMostNodes + 1};
  }
  /// A limit has stopped the search within the first bounds.
  [[nodiscard]] bool is_stopped() const { return is_stopped_; }
  /// Returns the work on the states without handles.
  [[nodiscard]] task::Work work_alone() const { return work_alone_; }

 private:
  void restart();

  Bench& bench_;
  Record& record_;
  Judge& judge_;
  Listener& listener_;
  Frontier frontier_{};
  Bounds bounds_{bench_, record_, frontier_, listener_};
  Successors successors_{bench_, record_, frontier_, bounds_, judge_};
  Sizes sizes_{};
  std::uint32_t passed_rank_ = 0;  // the turns have gone beyond it
  task::Work work_alone_ = 0;
  bool is_stopped_ = false;
};

}  // namespace heapsum::closure
