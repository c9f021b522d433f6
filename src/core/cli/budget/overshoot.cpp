// SPDX-License-Identifier: Apache-2.0
#include <heapsum/cli/budget/overshoot.hpp>

#include <algorithm>

namespace heapsum::cli {

namespace {

/// The least ceiling leaves room to start and to report that a tiny limit is passed.
std::uint64_t ceiling_above(std::uint64_t limit) {
  constexpr std::uint64_t kSlack = 15U << 20U, kLeastCeiling = 96U << 20U;
  return std::max({limit, limit + limit / 2 + kSlack, kLeastCeiling});
}

}  // namespace

Overshoot::Overshoot(Seconds timeout, std::uint64_t max_memory)
    : timeout_(timeout), max_memory_(max_memory) {}

/// Compiling and lowering are not counted, and take minutes in a large project.
Overshoot::Seconds Overshoot::time_for_work(std::uint64_t max_work) {
  constexpr Seconds kForSetup{300}, kForMillion{30};
  return kForSetup + kForMillion * (static_cast<double>(max_work) / 1e6);
}

/// A long or large run needs more time to gather its results and to free its states.
Overshoot::Seconds Overshoot::grace() const {
  constexpr Seconds kLeast{2.5}, kForGigabyte{2};
  constexpr int kPartOfRun = 20;
  return std::max(kLeast, busy_ / kPartOfRun) + kForGigabyte * (peak_ >> 30U);
}

Overshoot::Action Overshoot::after(const Reading& reading) {
  constexpr Seconds kBeforeCancel{1.5};  // replays may take as long
  busy_ += std::min(reading.elapsed, reading.processor);
  peak_ = std::max(peak_, reading.memory);
  if (max_memory_ > 0 && reading.memory > ceiling_above(max_memory_)) return Action::end_for_memory;
  const bool is_late = timeout_ > Seconds::zero() && busy_ >= timeout_;
  if (!due_ && (is_late || reading.is_interrupted)) due_ = busy_;
  if (!due_) return Action::none;
  if (busy_ >= *due_ + grace()) return Action::end_for_time;
  return busy_ >= *due_ + kBeforeCancel && !reading.is_interrupted ? Action::cancel : Action::none;
}

}  // namespace heapsum::cli
