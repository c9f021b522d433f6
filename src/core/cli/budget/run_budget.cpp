// SPDX-License-Identifier: Apache-2.0
#include <heapsum/cli/budget/run_budget.hpp>

#include <algorithm>
#include <cinttypes>
#include <cstdio>
#include <ctime>
#include <system_error>
#include <utility>

#include <heapsum/task/task.hpp>

#include <heapsum/cli/interrupt.hpp>
#include <heapsum/cli/supervisor/supervisor.hpp>
#include "meter.hpp"

namespace heapsum::cli {

namespace {

#ifdef __SANITIZE_ADDRESS__
constexpr bool kIsSanitized = true;  // most of the memory and the time is then the sanitizer's
#else
constexpr bool kIsSanitized = false;
#endif

/// Ranks share the limit that the user gave, and those of one machine share the default.
std::uint64_t memory_of_rank(const task::Budget& budget, const cluster::Job* job) {
  const std::uint64_t all = task::memory_of(budget);
  if (job == nullptr || all == 0) return all;
  return std::max<std::uint64_t>(
      all / (budget.max_memory_bytes ? job->ranks() : job->ranks_on_node()), 1);
}

Overshoot::Seconds processor_time() {
  return Overshoot::Seconds(static_cast<double>(std::clock()) / CLOCKS_PER_SEC);
}

Overshoot::Seconds time_of(const task::Budget& budget) {
  if (budget.timeout_seconds > 0 || !budget.max_work)
    return Overshoot::Seconds(budget.timeout_seconds);
  return Overshoot::time_for_work(*budget.max_work);
}

}  // namespace

RunBudget::RunBudget(const task::Budget& given, const cluster::Job* job)
    : time_(time_of(given)),
      is_time_of_work_(given.timeout_seconds <= 0),
      memory_(memory_of_rank(given, job)) {
  start_meter();
  // Without a supervisor, as on ranks, a forced end would lose all results.
  if (kIsSanitized || !is_supervised()) return;
  try {
    watchdog_ = std::thread([this] { watch(); });
  } catch (const std::system_error&) {  // there are no more threads; the ordinary limits remain
  }
}

void RunBudget::attach(task::Budget& budget) const {
  budget.of_run = {.cancel = &interrupted(), .memory = &memory_};
}

void RunBudget::end_watch() {
  stop_meter();
  if (!watchdog_.joinable()) return;
  {
    const std::scoped_lock lock(mutex_);
    is_watched_ = false;
  }
  wake_.notify_one();
  watchdog_.join();
  withdraw_cancel();
}

/// This thread allocates nothing, because memory may have run out.
void RunBudget::watch() {
  constexpr std::chrono::milliseconds kBetweenReadings{10};
  Overshoot overshoot(time_, memory_.bytes());
  task::Clock::time_point last = task::Clock::now();
  Overshoot::Seconds last_used = processor_time();
  std::unique_lock lock(mutex_);
  while (!wake_.wait_for(lock, kBetweenReadings, [this] { return !is_watched_; })) {
    const task::Clock::time_point now = task::Clock::now();
    const Overshoot::Seconds used = processor_time();
    const Overshoot::Action action =
        overshoot.after({.elapsed = now - std::exchange(last, now),
                         .processor = used - std::exchange(last_used, used),
                         .memory = resident_memory(),
                         .is_interrupted = interrupted()});
    if (action == Overshoot::Action::none) continue;
    if (action != Overshoot::Action::cancel) end_worker(action);
    std::fprintf(stderr, "heapsum: warning: the run is past %s, and is interrupted\n",
                 is_time_of_work_ ? "the time that --max-work implies" : "its --timeout");
    cancel_run();
  }
}

void RunBudget::end_worker(Overshoot::Action why) const {
  const char* reason = "the run did not stop at --timeout";
  if (is_time_of_work_) reason = "the run did not stop at --max-work in the time that it implies";
  if (interrupting_signal() != 0) reason = "the run did not stop at the interrupt";
  if (why == Overshoot::Action::end_for_memory) reason = "the run did not stop at --max-memory";
  if (paths_ > 0)
    std::fprintf(stderr, "heapsum: complete paths so far: %" PRIu64 "\n", paths_.load());
  give_up(Fault::limit, reason);
}

}  // namespace heapsum::cli
