// SPDX-License-Identifier: Apache-2.0
// A path that was found in time gets its description and its input, also after the deadline or an interrupt.
#pragma once

#include <algorithm>
#include <chrono>
#include <optional>

#include <heapsum/base/budget.hpp>

namespace heapsum::solver {

/// Half a second beyond a budget. It runs down only between `resume` and `pause`, so a replay between two reports uses none of it.
class Grace {
 public:
  explicit Grace(const Budget& of_search) : of_search_(of_search) {}

  /// Returns the budget for reports, unless the one that it returned last still serves.
  std::optional<Budget> resume() {
    const Clock::time_point now = Clock::now();
    const bool is_expired = of_search_.is_expired();
    since_ = is_expired ? now : of_search_.end();
    if (given_ && !given_->is_cancelled() &&
        (left_.count() == 0 || given_->end() > now + left_ / 2))
      return std::nullopt;
    given_ = is_expired ? of_search_.until(now + left_) : of_search_.extended(left_);
    if (is_expired) given_->cancel = nullptr;
    return given_;
  }

  void pause() {
    if (const Clock::time_point now = Clock::now(); now > since_)
      left_ -= std::min(left_, now - since_);
  }

 private:
  using Clock = Budget::Clock;

  Budget of_search_;
  std::optional<Budget> given_{};
  Clock::duration left_ = std::chrono::milliseconds(500);
  Clock::time_point since_{};
};

}  // namespace heapsum::solver
