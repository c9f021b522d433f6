// SPDX-License-Identifier: Apache-2.0
// The budget of one run of a command, from reading the program to its results.
//
// Searches and solvers stop by themselves at the limits that `attach` gives them. A watchdog thread is the last defence against
// code that does not: it cancels a late run, and then ends the worker (overshoot.hpp says when), whose supervisor writes the reports.
#pragma once

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <mutex>
#include <thread>

#include <heapsum/base/memory.hpp>
#include <heapsum/cluster/job.hpp>
#include <heapsum/task/settings.hpp>

#include <heapsum/cli/budget/overshoot.hpp>

namespace heapsum::cli {

class RunBudget {
 public:
  explicit RunBudget(const task::Budget& given, const cluster::Job* job = nullptr);
  ~RunBudget() { end_watch(); }
  RunBudget(const RunBudget&) = delete;
  RunBudget& operator=(const RunBudget&) = delete;

  /// Makes an analysis obey the memory limit and interrupts. This object must outlive it.
  void attach(task::Budget& budget) const;
  /// Keeps the count for the message of a forced end. Any thread may call it.
  void note_paths(std::uint64_t count) { paths_.store(count, std::memory_order_relaxed); }
  /// Says that the results are complete. Writing them takes as long as it needs.
  void end_watch();

 private:
  void watch();
  void end_worker(Overshoot::Action why) const;

  Overshoot::Seconds time_;
  bool is_time_of_work_;  // there is no --timeout, and --max-work implies the time
  MemoryLimit memory_;
  std::atomic<std::uint64_t> paths_ = 0;
  std::mutex mutex_;  // for the next one
  bool is_watched_ = true;
  std::condition_variable wake_;
  std::thread watchdog_;
};

}  // namespace heapsum::cli
