// SPDX-License-Identifier: Apache-2.0
#include "run_budget.hpp"

#include <algorithm>
#include <cinttypes>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <system_error>
#include <utility>

#include <heapsum/task/task.hpp>

#include "../exit_codes.hpp"
#include "../interrupt.hpp"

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

const char* overshot_limit(Overshoot::Action why) {
  if (why == Overshoot::Action::end_for_memory) return "--max-memory";
  return interrupting_signal() != 0 ? "the interrupt" : "--timeout";
}

}  // namespace

RunBudget::RunBudget(const task::Budget& given, const cluster::Job* job)
    : timeout_seconds_(given.timeout_seconds), memory_(memory_of_rank(given, job)) {
  // The end of one rank would lose the results of all.
  if (kIsSanitized || (job != nullptr && job->ranks() > 1)) return;
  try {
    watchdog_ = std::thread([this] { watch(); });
  } catch (const std::system_error&) {  // there are no more threads; the ordinary limits remain
  }
}

void RunBudget::attach(task::Budget& budget) const {
  budget.cancel = &interrupted();
  budget.memory = &memory_;
}

void RunBudget::note_finding(const std::string& line) {
  const std::scoped_lock lock(mutex_);
  findings_ += "  " + line + "\n";
}

void RunBudget::end_watch() {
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
  Overshoot overshoot(Overshoot::Seconds(timeout_seconds_), memory_.bytes());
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
    if (action != Overshoot::Action::cancel) end_process(action);
    std::fputs("heapsum: warning: the run is past its --timeout, and is interrupted\n", stderr);
    cancel_run();
  }
}

/// Child processes, scratch folders and unfinished output files go away with the process.
void RunBudget::end_process(Overshoot::Action why) const {
  if (ftrylockfile(stdout) == 0) std::fflush(stdout);
  std::fprintf(stderr,
               "heapsum: error: the run did not stop at %s, and is ended without its reports\n%s",
               overshot_limit(why), findings_.c_str());
  if (paths_ > 0) std::fprintf(stderr, "  complete paths so far: %" PRIu64 "\n", paths_.load());
  std::fputs("  hint: the result is inconclusive; use smaller bounds or a higher limit\n", stderr);
  std::_Exit(interrupting_signal() != 0 ? kSignal + interrupting_signal() : kInconclusive);
}

}  // namespace heapsum::cli
