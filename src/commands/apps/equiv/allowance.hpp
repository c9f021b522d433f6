// SPDX-License-Identifier: Apache-2.0
// The allowance of --max-work for making pairs. A share of the work limits only a search, but an edit in a library has thousands
// of callers, and to analyse and lower one of them can take seconds.
#pragma once

#include <algorithm>
#include <limits>
#include <mutex>
#include <optional>
#include <vector>

#include <heapsum/task/work.hpp>

namespace heapsum::equiv {

/// Each pass over some rows gets what the earlier ones have left. A row is admitted if the rows before it leave something.
/// Workers may begin a row before that is known. It is then dropped, so the result is the same for any number of them.
class Allowance {
 public:
  explicit Allowance(std::optional<task::Work> max_work) {
    constexpr task::Work kLeast = 4'000'000, kForEachUnit = 40;
    if (max_work && *max_work < (kAll - kLeast) / kForEachUnit)
      left_ = kLeast + kForEachUnit * *max_work;
  }

  void begin_pass(std::size_t rows) {
    spent_.resize(left_ == kAll ? 0 : admitted());
    for (const auto& work : spent_) left_ -= std::min(left_, work.value_or(0));
    spent_.assign(rows, std::nullopt);
  }

  /// A row that has spent this begins no further case.
  [[nodiscard]] task::Work most_of_row() const {
    return spent_.size() > 1 && left_ != kAll ? left_ - left_ / 2 : left_;
  }

  /// Only the first turn of a row counts. The scheduler limits the further ones.
  void spend(std::size_t row, task::Work work) {
    const std::lock_guard lock(mutex_);
    if (!spent_[row]) spent_[row] = work;
  }

  /// Returns the number of admitted rows. It can fall until each has had a turn.
  [[nodiscard]] std::size_t admitted() const {
    const std::lock_guard lock(mutex_);
    std::size_t rows = 0;
    for (task::Work sum = 0; rows < spent_.size() && sum < left_; ++rows)
      sum += spent_[rows].value_or(0);
    return rows;
  }

 private:
  // Without a limit nothing is taken from it, so that the requests in a checkpoint stay the same.
  static constexpr task::Work kAll = std::numeric_limits<task::Work>::max();

  task::Work left_ = kAll;  // before this pass
  mutable std::mutex mutex_{};
  std::vector<std::optional<task::Work>> spent_{};  // by row
};

}  // namespace heapsum::equiv
