// SPDX-License-Identifier: Apache-2.0
// The race of `--k none` against a search within the default k. The bound forces deep references to be aliases, and these can cost
// most of a search. Without it, the same --unwind covers more inputs, often at a fraction of the work and sometimes at a multiple.
//
// So the rival gets a short turn when the search pauses. It replaces the search only if it ends with a confirmed defect or covers
// every input. Otherwise its work is not charged, so the search gets as far as it would alone.
#pragma once

#include <functional>

#include <heapsum/attempts/ladder.hpp>

#include "attempt/checked_method.hpp"

namespace heapsum::check {

class AnyDepthRace {
 public:
  using Attempt = std::function<CheckedMethod(const task::Rung&)>;
  using Decides = std::function<bool(const CheckedMethod&)>;

  /// Takes a search that has paused on this rung. Returns the rival's result if that wins, and else the search, with the defects
  /// that the rival has confirmed.
  CheckedMethod after_turn(CheckedMethod paused, task::Rung rung, const Attempt& attempt,
                           const Decides& decides);

 private:
  /// Returns 0 if the rival sits this turn out.
  Work next_share(const CheckedMethod& paused, const task::Rung& rung);

  Work last_share_ = 0, spent_ = 0;
  bool has_left_ = false;
};

}  // namespace heapsum::check
