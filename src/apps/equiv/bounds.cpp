// SPDX-License-Identifier: Apache-2.0
// The bounds of a comparison. Small ones come first, so that a long search does not hide a small counterexample. Larger ones
// follow as long as they may decide the pair.
#include <algorithm>

#include "attempt.hpp"

namespace heapsum::equiv {

namespace {

using report::EquivVerdict;

constexpr task::Work kBriefWork = 1'000'000;
constexpr std::uint32_t kMostK = 64, kMostUnwind = 4096, kMostLength = 64;

bool is_decided(const Attempt& attempt) {
  return attempt.method.verdict == EquivVerdict::equivalent ||
         !std::ranges::all_of(attempt.method.differences,
                              &report::VersionDifference::is_likely_fix);
}

task::Limits small_limits(task::Limits limits, task::BoundKinds free) {
  if (free.heaps) limits.k = 1;
  if (free.rounds) limits.unwind = 2;
  if (free.arrays) limits.max_array_length = 2;
  return limits;
}

/// Returns nothing if no bound that may rise has left something out.
std::optional<task::Limits> larger_limits(task::Limits limits, const semantics::Bounds& now,
                                          task::BoundKinds left_out, task::BoundKinds free) {
  const bool heaps = left_out.heaps && free.heaps && now.k < kMostK;
  const bool rounds = left_out.rounds && free.rounds && now.unwind < kMostUnwind;
  const bool arrays = left_out.arrays && free.arrays && now.array_length < kMostLength;
  if (!heaps && !rounds && !arrays) return {};
  if (heaps) limits.k = now.k + 1;
  if (arrays) limits.max_array_length = now.array_length + 1;
  // A loop over a structure needs one iteration for each further object. Others may need many.
  if (free.rounds) limits.unwind = heaps || arrays ? now.unwind + 1 : 2 * now.unwind;
  return limits;
}

class Ladder {
 public:
  Ladder(const Pair& pair, task::Task given, const Context& context)
      : pair_(pair), given_(std::move(given)), context_(context), free_(context.settings.raised) {}

  Attempt climb() {
    std::optional<Attempt> small;
    if (free_.any()) {
      small = attempt(small_limits(given_.settings.limits, free_), brief(kBriefWork / 2));
      if (is_decided(*small)) return *std::move(small);
    }
    Attempt best = attempt(given_.settings.limits, given_.settings.budget);
    if (small && best.inputs.empty() && !small->inputs.empty()) return *std::move(small);
    if (is_decided(best) || best.is_stopped || !best.inputs.empty()) return best;
    return raised(std::move(best));
  }

 private:
  Attempt raised(Attempt best) {
    const bool is_brief = context_.settings.is_raising_brief;
    task::Budget budget = is_brief ? brief(kBriefWork) : given_.settings.budget;
    task::BoundKinds left_out = best.left_out_by;
    while (const auto limits = larger_limits(given_.settings.limits, bounds_, left_out, free_)) {
      given_.settings.limits = *limits;
      Attempt next = attempt(*limits, budget);
      if (is_decided(next) || !next.inputs.empty()) return next;
      budget.spend(next.work);
      if (next.is_stopped) break;
      left_out = next.left_out_by;
      if (!is_brief) best = std::move(next);
      if (budget.work() == task::Work{0}) break;
    }
    return best;
  }

  [[nodiscard]] task::Budget brief(task::Work most) const {
    task::Budget budget = given_.settings.budget;
    budget.work_share = std::min(most, budget.work().value_or(4 * most) / 4);
    return budget;
  }

  Attempt attempt(const task::Limits& limits, const task::Budget& budget) {
    task::Settings settings = given_.settings;
    settings.limits = limits;
    settings.budget = budget;
    task::Task task = task::task_of(pair_.before, settings).value();
    task.deadline = given_.deadline;
    bounds_ = task.bounds;
    Attempt made = attempted(pair_, task, context_);
    given_.settings.budget.spend(made.work);
    return made;
  }

  const Pair& pair_;
  task::Task given_;
  const Context& context_;
  task::BoundKinds free_;
  semantics::Bounds bounds_{};  // of the last attempt
};

}  // namespace

Result<Attempt, std::string> with_best_bounds(const Pair& pair, const task::Settings& how,
                                              task::Deadline deadline, const Context& context) {
  auto given = task::task_of(pair.before, how);
  if (!given) return Failure{given.error()};
  task::Task task = std::move(given).value();
  task.deadline = deadline;
  return Ladder(pair, std::move(task), context).climb();
}

}  // namespace heapsum::equiv
