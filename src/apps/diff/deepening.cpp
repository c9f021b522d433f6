// SPDX-License-Identifier: Apache-2.0
// Smaller bounds come first. They take a fraction of the time, give an answer where the whole bound is out of reach, and show a
// disagreement on the smallest heaps.
#include <algorithm>

#include "lock_step.hpp"

namespace heapsum::diff {
namespace {

class Deepening {
 public:
  Deepening(const Sides& sides, const Settings& settings) : whole_(sides), settings_(settings) {}

  Deepest run() {
    const std::uint32_t last = whole_.left.bounds.k;
    std::uint64_t pairs = 0;
    for (std::uint32_t k = 0; k < last && last != semantics::kUnbounded;) {
      const Deepest rung = walked_at(k);
      const bisim::Result& counts = rung.walk.counts;
      if (rung.walk.disagreement) return smallest(rung);
      if (counts.stop == explore::Stop::max_work ||
          (counts.stop == explore::Stop::finished && !counts.heaps_left_out))
        break;
      if (counts.stop != explore::Stop::finished) return {whole_, rung.walk, related_};
      untried_ = k + 1;
      // Where the states grow slowly, the bound doubles.
      k += counts.pairs < 2 * std::exchange(pairs, counts.pairs) ||
                   (k > 4 && counts.pairs < kFewPairs)
               ? std::min(k, last - k)
               : 1;
    }
    const Deepest all = walked_at(last);
    return all.walk.disagreement && last != semantics::kUnbounded ? smallest(all) : all;
  }

 private:
  static constexpr std::uint64_t kFewPairs = 20'000;
  static constexpr std::size_t kSharesOfWork = 8;

  Deepest walked_at(std::uint32_t k) {
    Sides sides = whole_;
    for (task::Task* side : {&sides.left, &sides.right}) {
      if (k == whole_.left.bounds.k) continue;
      side->bounds.k = k;
      side->bounds.unwind = settings_.how.limits.unwind.value_or(k + 1);
      side->settings.budget.divide_work(kSharesOfWork);
    }
    // A limit on work promises the same result every time.
    const bool is_parallel = settings_.how.jobs > 1 && !settings_.how.budget.work();
    Walked walk = is_parallel ? walked_in_parallel(sides, settings_.how.jobs, settings_.on_progress)
                              : walked(sides, settings_.on_progress);
    if (!walk.disagreement && is_all_compared(walk.counts) && k != semantics::kUnbounded)
      related_ = k;
    return {std::move(sides), std::move(walk), related_};
  }

  Deepest smallest(Deepest found) {
    for (std::uint32_t k = untried_; k < found.sides.left.bounds.k; ++k) {
      Deepest smaller = walked_at(k);
      if (smaller.walk.disagreement) return smaller;
      if (smaller.walk.counts.stop != explore::Stop::finished) break;
    }
    found.related_k = related_;
    return found;
  }

  const Sides& whole_;
  const Settings& settings_;
  std::uint32_t untried_ = 0;
  std::optional<std::uint32_t> related_;
};

}  // namespace

Deepest deepened(const Sides& sides, const Settings& settings) {
  return Deepening(sides, settings).run();
}

}  // namespace heapsum::diff
