// SPDX-License-Identifier: Apache-2.0
// The budget of a computation: time, cancellation, memory and work. A command makes one, and passes it down by value. A callee
// may shorten its copy, and nothing else holds a cancel flag or compares a clock with a limit (docs/decisions/0025).
#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <optional>

#include <heapsum/base/memory.hpp>

namespace heapsum {

using Deadline = std::optional<std::chrono::steady_clock::time_point>;

/// The work that one thread has done, in about microseconds. It is counted and not timed, so it is the same on every machine.
struct WorkAccount {
  std::uint64_t most = ~std::uint64_t{0}, spent = 0;
};

enum class Limit : std::uint8_t { none, memory, time, interrupt, work };

/// What is unset sets no limit. The pointers must outlive all copies.
struct Budget {
  using Clock = std::chrono::steady_clock;

  Deadline deadline{};
  const std::atomic<bool>* cancel = nullptr;
  const MemoryLimit* memory = nullptr;
  WorkAccount* account = nullptr;

  /// Returns the first limit that is reached, in the order of `Limit`. Code that can grow asks this.
  [[nodiscard]] Limit reached() const;
  [[nodiscard]] bool is_over() const { return reached() != Limit::none; }
  /// True after the deadline or an interrupt. Unlike a lack of memory these last, and also concern a wait for another process.
  [[nodiscard]] bool is_expired() const { return is_cancelled() || is_late(); }
  [[nodiscard]] bool is_cancelled() const;
  [[nodiscard]] bool is_late() const { return deadline && Clock::now() >= *deadline; }
  [[nodiscard]] bool lacks_memory() const { return memory != nullptr && memory->is_passed(); }

  void charge(std::uint64_t work) const {
    if (account != nullptr) account->spent += work;
  }

  /// Returns the deadline, or the end of time.
  [[nodiscard]] Clock::time_point end() const {
    return deadline.value_or(Clock::time_point::max());
  }
  /// Returns a copy with another deadline.
  [[nodiscard]] Budget until(Deadline other) const { return {other, cancel, memory, account}; }
  /// Returns a copy that ends after this time at the latest.
  [[nodiscard]] Budget within(Clock::duration time) const;
  /// Returns a copy whose deadline, if it has one, is later by this time, which may be negative.
  [[nodiscard]] Budget extended(Clock::duration time) const;
};

/// True if any thread has asked a budget since the last call. A signal handler may call it; the meter of `./dev limits` does.
bool was_budget_asked();

}  // namespace heapsum
