// SPDX-License-Identifier: Apache-2.0
// The bounds of a comparison. Small ones come first, so that a long search does not hide a small counterexample. Larger ones
// follow as long as they may decide the pair.
#include <algorithm>

#include <heapsum/attempts/ladder.hpp>

#include "attempt.hpp"
#include "passes.hpp"

namespace heapsum::equiv {

namespace {

using report::EquivVerdict;

/// Other bounds would not help.
bool is_decided(const Attempt& attempt) {
  return !attempt.deferred.empty() || attempt.method.verdict() == EquivVerdict::equivalent ||
         !std::ranges::all_of(attempt.method.differences,
                              &report::VersionDifference::is_likely_fix);
}

task::Foothold foothold_of(const Attempt& attempt) {
  return {is_decided(attempt) || !attempt.inputs.empty(), attempt.is_stopped, attempt.left_out_by,
          attempt.method.options};
}

class PairBounds {
 public:
  PairBounds(const Pair& pair, task::Rung given, const Context& context)
      : pair_(pair), given_(std::move(given)), context_(context) {}

  /// The result has the work of all attempts.
  Attempt run() && {
    Attempt found = best();
    found.work = spent_;
    return found;
  }

 private:
  Attempt best() {
    std::optional<Attempt> small;
    if (const auto limits = task::lowest(given_.how.limits, context_.settings.raised);
        limits && pass::kLowestBounds.runs()) {
      task::Rung low = brief(task::kBriefWork / 2);
      low.how.limits = *limits;
      low.how.limits.max_string_length = given_.how.limits.max_string_length;
      small = attempt(low);
      if (is_decided(*small)) return *std::move(small);
    }
    Attempt usual = attempt(given_);
    if (!usual.deferred.empty()) return usual;
    if (small && usual.inputs.empty() && !small->inputs.empty()) return *std::move(small);
    return raised(with_fixed_lengths(std::move(usual)));
  }

  /// No input within the bounds has an object whose array is always longer. Long arrays make every array costly, so they come second.
  Attempt with_fixed_lengths(Attempt usual) {
    if (!pair_.java || pair_.java->fixed_lengths.empty() || is_decided(usual) || usual.is_stopped ||
        !usual.left_out_by.arrays || !pass::kFixedLengths.runs())
      return usual;
    task::Task task = given_.task_on(pair_.before);
    std::set<std::uint32_t> lengths = pair_.java->fixed_lengths;
    lengths.insert(task.bounds.lengths.begin(), task.bounds.lengths.end());
    task.bounds.lengths.assign(lengths.begin(), lengths.end());
    Attempt wide = attempt(task);
    return wide.deferred.empty() && wide.inputs.empty() && !usual.inputs.empty() ? std::move(usual)
                                                                                 : std::move(wide);
  }

  Attempt raised(Attempt usual) {
    if (!is_decided(usual) && usual.left_out_by.any() && !pass::kHigherBounds.runs()) return usual;
    const bool is_brief = context_.settings.is_raising_brief;
    task::Ladder<Attempt> ladder(
        is_brief ? brief(task::kBriefWork) : given_,
        {.raised = context_.settings.raised,
         .lengths = pair_.java ? pair_.java->lengths : programs::lengths_in(pair_.after),
         .stride = task::Stride::unit},
        [this](const task::Rung& rung) { return attempt(rung); }, foothold_of);
    auto [top, stopped] = ladder.climb(usual);
    if (stopped && foothold_of(*stopped).is_decided) return *std::move(stopped);
    return is_brief && !foothold_of(top).is_decided ? std::move(usual) : std::move(top);
  }

  [[nodiscard]] task::Rung brief(task::Work most) const {
    task::Rung rung = given_;
    rung.how.budget.work_share = std::min(most, rung.how.budget.work().value_or(4 * most) / 4);
    return rung;
  }

  Attempt attempt(const task::Rung& rung) { return attempt(rung.task_on(pair_.before)); }

  Attempt attempt(const task::Task& task) {
    Attempt made = attempted(pair_, task, context_);
    given_.how.budget.spend(made.work);
    spent_ += made.work;
    return made;
  }

  const Pair& pair_;
  task::Rung given_;
  const Context& context_;
  task::Work spent_ = 0;
};

}  // namespace

Attempt with_best_bounds(const Pair& pair, const task::Settings& how, task::Deadline deadline,
                         const Context& context) {
  return PairBounds(pair, {how, deadline}, context).run();
}

}  // namespace heapsum::equiv
