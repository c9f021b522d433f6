// SPDX-License-Identifier: Apache-2.0
// Smaller bounds come first. They take a fraction of the time, give an answer where the whole bound is out of reach, and show a
// disagreement on the smallest heaps. Once a rung is costly, paths are sampled at the whole bound, before the rung uses up the time.
#include <algorithm>

#include "sampling.hpp"

namespace heapsum::diff {
namespace {

class Deepening {
 public:
  Deepening(const Sides& sides, const Settings& settings)
      : whole_(sides), settings_(settings), before_samples_(sides.left.budget()) {
    if (const auto end = before_samples_.deadline)
      before_samples_ = before_samples_.within((*end - task::Clock::now()) / 2);
  }

  Deepest run() {
    try {
      Deepest found = climb();
      if (found.walk.disagreement || is_all_compared(found.walk.counts)) return found;
      if (!whole_.left.budget().is_expired()) sample();
      if (samples_) found.walk.sampled = samples_->walk.sampled;
      return found;
    } catch (const SampleDisagrees&) {
      samples_->related_k = related_;
      return *samples_;
    }
  }

 private:
  /// Ends the rung at hand.
  struct SampleDisagrees {};

  static constexpr std::uint64_t kFewPairs = 20'000, kManyPairs = 2'000'000, kMostSamples = 5'000;
  static constexpr std::size_t kSharesOfWork = 8;

  void sample() {
    if (samples_) return;
    const auto all = settings_.how.budget.work();
    const task::Work work = all ? std::min(*all / kSharesOfWork, kWorkOfSampling) : kWorkOfSampling;
    // Most of the time stays with the rungs, which alone can relate the policies.
    Sides sides = whole_;
    if (const auto end = sides.left.deadline; end && !all)
      sides.left.deadline = sides.right.deadline =
          sides.left.budget().within((*end - task::Clock::now()) / 4).deadline;
    samples_.emplace(sampled_and_shrunk(sides, {kMostSamples, settings_.seed, work}));
    if (samples_->walk.disagreement) throw SampleDisagrees{};
  }

  /// A scope that takes the place of k is walked at once. Below --k none, the rungs end where k leaves nothing out.
  [[nodiscard]] bool has_rungs() const {
    return whole_.left.bounds.k != semantics::kUnbounded ||
           (whole_.left.settings.limits.k && whole_.left.bounds.scope.empty());
  }

  Deepest climb() {
    const std::uint32_t last = whole_.left.bounds.k;
    std::uint64_t pairs = 0;
    for (std::uint32_t k = 0; k < last && has_rungs();) {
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
    return all.walk.disagreement && has_rungs() ? smallest(all) : all;
  }

  Deepest walked_at(std::uint32_t k) {
    const bool is_whole = k == whole_.left.bounds.k;
    Sides sides = is_whole ? whole_ : at_k(whole_, k);
    for (task::Task* side : {&sides.left, &sides.right})
      if (!is_whole) side->settings.budget.divide_work(kSharesOfWork);
    const OnPairs on_pairs = [this](std::uint64_t pairs) {
      if (settings_.on_progress) settings_.on_progress(pairs);
      if (pairs >= kManyPairs || before_samples_.is_late()) sample();
    };
    // A limit on work promises the same result every time.
    const bool is_parallel = settings_.how.jobs > 1 && !settings_.how.budget.work();
    Walked walk = is_parallel ? walked_in_parallel(sides, settings_.how.jobs, on_pairs)
                              : walked(sides, on_pairs);
    if (!walk.disagreement && is_all_compared(walk.counts) && k != semantics::kUnbounded)
      related_ = k;
    return {std::move(sides), std::move(walk), related_};
  }

  Deepest smallest(Deepest found) {
    for (std::uint32_t k = untried_; k < found.sides.left.bounds.k; ++k) {
      Deepest smaller = walked_at(k);
      if (smaller.walk.disagreement) return smaller;
      const bisim::Result& counts = smaller.walk.counts;
      if (counts.stop != explore::Stop::finished || !counts.heaps_left_out) break;
    }
    found.related_k = related_;
    return found;
  }

  const Sides& whole_;
  const Settings& settings_;
  Budget before_samples_;
  std::optional<Deepest> samples_;
  std::uint32_t untried_ = 0;
  std::optional<std::uint32_t> related_;
};

}  // namespace

Deepest deepened(const Sides& sides, const Settings& settings) {
  return Deepening(sides, settings).run();
}

}  // namespace heapsum::diff
