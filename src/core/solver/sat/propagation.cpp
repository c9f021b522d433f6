// SPDX-License-Identifier: Apache-2.0
// What is refuted without search: a question case by case, a glance as a whole. Most questions without a model
// are of this kind, and what they cost here does not depend on the length of the path.
#include <algorithm>
#include <cstdint>

#include "layers.hpp"
#include "sat/propagator.hpp"

namespace heapsum::solver {
namespace {

constexpr std::size_t kFarAhead =
    16;  // conjuncts beyond the last glance: to follow them is no glance any more

/// Truth values for one goal of a glance. One that decides the whole path and refutes nothing would cost all of its formulas.
constexpr std::uint64_t kWorkOfGlance = 1024;

/// Whether to try: work in vain is paid for by what was refuted. Where nothing is left a question is tried now and then,
/// less and less often.
class Credit {
 public:
  bool is_left() {
    if (left_ > 0) return true;
    if (++skipped_ < wait_) return false;
    skipped_ = 0;
    wait_ *= 2;
    return true;
  }
  void fill() { left_ = kMost; }
  void spent(std::uint64_t work) { left_ -= std::min(left_, work); }
  void rewarded(std::uint64_t work) {
    left_ = std::min(left_ + kTimes * work + kPerRefuted, kMost);
  }

 private:
  static constexpr std::uint64_t kTimes = 2, kPerRefuted = 1'000, kMost = 1'000'000;
  std::uint64_t left_ = 100'000, skipped_ = 0, wait_ = 64;
};

class Propagation : public Layer {
 public:
  Propagation(const guard::Terms& terms, const ChainOptions& options, Stats& stats)
      : propagator_(terms), counted_work_(&stats.counted_work) {
    // A case table answers the easy queries that would earn the credit.
    if (options.table_rows > 0) credit_.fill();
  }

  std::optional<guard::Verdict> answer(Question& q) override {
    if (propagator_.ahead(q.conjuncts) > kFarAhead || !credit_.is_left()) return std::nullopt;
    const std::uint64_t before = propagator_.work();
    propagator_.follow(q.conjuncts);
    const bool refuted = propagator_.refutes_by_cases(q.goal, lemma_of(*q.path));
    const std::uint64_t work = propagator_.work() - before;
    count(work, 1);
    if (!refuted) return credit_.spent(work), std::nullopt;
    credit_.rewarded(work);
    q.sent.assign(q.conjuncts.begin(), q.conjuncts.end());
    return unsat_verdict();
  }

  void refute(const Question& q, std::span<const guard::Formula> goals,
              std::vector<bool>& marks) override {
    const std::uint64_t before = propagator_.work();
    propagator_.follow(q.conjuncts);
    for (std::size_t i = 0; i < goals.size(); ++i)
      if (!marks[i]) marks[i] = propagator_.refutes_within(goals[i], kWorkOfGlance);
    count(propagator_.work() - before, goals.size());
  }

  void hint(const guard::Path& path, guard::Formula lemma) override {
    lemma_path_ = path;
    lemma_ = lemma;
  }

 private:
  /// The flat rate of a goal covers the few truth values of a path without merged states.
  void count(std::uint64_t truths, std::size_t goals) {
    constexpr std::uint64_t kCoveredTruths = 400, kTruthsOfUnit = 40;
    *counted_work_ += (truths - std::min(truths, kCoveredTruths * goals)) / kTruthsOfUnit;
  }

  /// The last one, where the path goes on from the one that implies it.
  [[nodiscard]] guard::Formula lemma_of(const guard::Path& path) const {
    if (lemma_.is_true()) return lemma_;
    return path.shared_with(lemma_path_) == lemma_path_.size() ? lemma_ : guard::yes();
  }

  Propagator propagator_;
  std::uint64_t* counted_work_;
  Credit credit_;
  guard::Path lemma_path_;
  guard::Formula lemma_ = guard::yes();
};

}  // namespace

LayerPtr propagation_layer(const guard::Terms& terms, const ChainOptions& options, Stats& stats) {
  return std::make_unique<Propagation>(terms, options, stats);
}

}  // namespace heapsum::solver
