// SPDX-License-Identifier: Apache-2.0
// The steps that are left of an effort.
#pragma once

#include <cstdint>
#include <functional>
#include <utility>

namespace heapsum::counting {

class Meter {
 public:
  explicit Meter(std::uint64_t limit, std::function<bool()> is_over = {})
      : left_(limit), is_over_(std::move(is_over)) {}
  /// Returns a meter for some of the steps. The caller takes what it has spent.
  [[nodiscard]] Meter part(std::uint64_t limit) const { return Meter(limit, is_over_); }
  void take(std::uint64_t steps) {
    spent_ += steps;
    left_ = steps < left_ ? left_ - steps : 0;
    if (spent_ < next_look_ || left_ == 0) return;
    next_look_ = spent_ + kStepsBetweenLooks;
    if (is_over_ && is_over_()) left_ = 0;
  }
  [[nodiscard]] bool is_empty() const { return left_ == 0; }
  [[nodiscard]] std::uint64_t left() const { return left_; }
  [[nodiscard]] std::uint64_t spent() const { return spent_; }

 private:
  /// Shorter counts always finish, so that a stopped run still gets its cheap results.
  static constexpr std::uint64_t kStepsBetweenLooks = 20'000;

  std::uint64_t left_;
  std::function<bool()> is_over_;
  std::uint64_t spent_ = 0, next_look_ = kStepsBetweenLooks;
};

}  // namespace heapsum::counting
