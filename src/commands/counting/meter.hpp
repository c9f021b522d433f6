// SPDX-License-Identifier: Apache-2.0
// The steps that are left of an effort.
#pragma once

#include <cstdint>

#include <heapsum/base/budget.hpp>

namespace heapsum::counting {

class Meter {
 public:
  explicit Meter(std::uint64_t limit, const Budget& budget = {}) : left_(limit), budget_(budget) {}
  /// Returns a meter for some of the steps. The caller takes what it has spent.
  [[nodiscard]] Meter part(std::uint64_t limit) const { return Meter(limit, budget_); }
  void take(std::uint64_t steps) {
    spent_ += steps;
    left_ = steps < left_ ? left_ - steps : 0;
    if (spent_ < next_look_ || left_ == 0) return;
    next_look_ = spent_ + kStepsBetweenLooks;
    if (budget_.is_over()) left_ = 0;
  }
  [[nodiscard]] bool is_empty() const { return left_ == 0; }
  [[nodiscard]] std::uint64_t left() const { return left_; }
  [[nodiscard]] std::uint64_t spent() const { return spent_; }

 private:
  /// Shorter counts always finish, so that a stopped run still gets its cheap results.
  static constexpr std::uint64_t kStepsBetweenLooks = 20'000;

  std::uint64_t left_;
  Budget budget_;
  std::uint64_t spent_ = 0, next_look_ = kStepsBetweenLooks;
};

}  // namespace heapsum::counting
