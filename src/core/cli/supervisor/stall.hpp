// SPDX-License-Identifier: Apache-2.0
// Finds a worker that is stopped or deadlocked. Its own watchdog cannot, because that counts only the time in which it computes.
#pragma once

#include <chrono>
#include <cstdint>

#include <sys/types.h>

namespace heapsum::cli {

/// idle: each thread waits for another. A wait for a JVM, a file or a slow reader counts as working.
enum class Activity : std::uint8_t { working, stopped, idle };

/// Takes a child process. Returns `working` if the system does not tell.
Activity activity_of(pid_t process);

/// Counts looks and not time, so a command that was suspended as a whole goes on afterwards.
class Stall {
 public:
  static constexpr std::chrono::milliseconds kBetweenLooks{100};

  /// Takes one look at a worker that is past its limit. Returns true if it has to be ended.
  bool is_lasting_after(Activity now);

 private:
  int looks_ = 0;
};

}  // namespace heapsum::cli
