// SPDX-License-Identifier: Apache-2.0
// Work stealing: a busy walk hands the route to its oldest pending pair to an idle thread, which walks there on machines of its
// own.
#include <atomic>
#include <condition_variable>
#include <mutex>
#include <utility>
#include <vector>

#include <heapsum/task/methods.hpp>

#include "lock_step.hpp"

namespace heapsum::diff {

namespace {

class SharedWalk {
 public:
  SharedWalk(const Sides& sides, const OnPairs& on_progress)
      : sides_(sides), on_progress_(on_progress) {}

  Walked run(std::size_t threads) {
    task::each_in_its_share(threads, threads, {}, [&](std::size_t, task::Deadline) { work(); });
    return std::move(sum_);
  }

 private:
  /// Ends a walk whose result is no longer needed.
  struct Abandoned {};

  void work() {
    while (auto route = take()) {
      try {
        finish(walk_from(*std::move(route)));
      } catch (const Abandoned&) {
        finish({});
      } catch (...) {
        is_over_ = true;
        finish({});
        throw;
      }
    }
  }

  Walked walk_from(bisim::Route route) {
    std::uint64_t told = 0;
    const auto on_pairs = [&](std::uint64_t pairs) {
      if (is_over_) throw Abandoned{};
      if (!on_progress_) return;
      if (const std::unique_lock lock(mutex_, std::try_to_lock); lock)
        on_progress_(pairs_ += pairs - std::exchange(told, pairs));
    };
    return walked(sides_, on_pairs,
                  {std::move(route), [&] { return demand_ > 0; },
                   [&](bisim::Route other) { give(std::move(other)); }});
  }

  /// Waits for a route. Returns nothing when all walks have ended.
  std::optional<bisim::Route> take() {
    std::unique_lock lock(mutex_);
    ++demand_;
    changed_.wait(lock, [&] { return !routes_.empty() || busy_ == 0; });
    if (routes_.empty()) return std::nullopt;
    ++busy_;
    bisim::Route route = std::move(routes_.back());
    routes_.pop_back();
    return route;
  }

  void give(bisim::Route route) {
    const std::lock_guard lock(mutex_);
    routes_.push_back(std::move(route));
    --demand_;
    changed_.notify_one();
  }

  void finish(const Walked& share) {
    const std::lock_guard lock(mutex_);
    bisim::add(sum_.counts, share.counts);
    if (share.disagreement) {
      sum_.disagreement = share.disagreement;
      is_over_ = true;
    }
    if (--busy_ == 0) changed_.notify_all();
  }

  const Sides& sides_;
  const OnPairs& on_progress_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::vector<bisim::Route> routes_{bisim::Route{}};
  std::atomic<int> demand_ = -1;  // idle threads less routes
  std::atomic<bool> is_over_ = false;
  std::size_t busy_ = 0;
  std::uint64_t pairs_ = 0;  // for the progress
  Walked sum_;
};

}  // namespace

Walked walked_in_parallel(const Sides& sides, std::size_t threads, const OnPairs& on_progress) {
  Walked shared = SharedWalk(sides, on_progress).run(threads);
  if (bisim::conclude(shared.counts) && !shared.disagreement) return shared;
  // The order of the search decides which disagreement is shown, so one thread repeats it.
  Walked alone = walked(sides, on_progress);
  return alone.disagreement || !shared.disagreement ? std::move(alone) : std::move(shared);
}

}  // namespace heapsum::diff
