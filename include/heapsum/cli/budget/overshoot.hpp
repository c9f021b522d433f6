// SPDX-License-Identifier: Apache-2.0
// Decides from periodic readings when a run has overshot its limits. It reads no clock itself.
//
// Only time in which the process computes counts. So a busy machine, a JVM or a slow reader of the output never costs a run its
// reports.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>

namespace heapsum::cli {

class Overshoot {
 public:
  using Seconds = std::chrono::duration<double>;

  struct Reading {
    Seconds elapsed{}, processor{};  // since the previous reading; the latter of all threads
    std::uint64_t memory = 0;
    bool is_interrupted = false;
  };
  enum class Action : std::uint8_t { none, cancel, end_for_time, end_for_memory };

  /// Returns the time after which a run without a timeout has overshot this limit on work. Some code counts none.
  static Seconds time_for_work(std::uint64_t max_work);

  /// A limit of 0 is none.
  Overshoot(Seconds timeout, std::uint64_t max_memory);

  Action after(const Reading& reading);

 private:
  [[nodiscard]] Seconds grace() const;

  Seconds timeout_, busy_{};
  std::optional<Seconds> due_{};  // the busy time at which the run was to stop
  std::uint64_t max_memory_, peak_ = 0;
};

}  // namespace heapsum::cli
