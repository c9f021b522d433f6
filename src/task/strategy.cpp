// SPDX-License-Identifier: Apache-2.0
#include "strategy.hpp"

#include <algorithm>

#include <heapsum/task/desk.hpp>

namespace heapsum::task {

namespace {

/// A difference below this work does not matter.
constexpr Work kNegligible = 50'000;
/// All trials together take about this work at most.
constexpr Work kWorkOfTrials = 600'000;
constexpr Work kClearFactor = 2;
constexpr std::uint32_t kLargestTrial = 64;

/// Limits the objects of each class that has a scope, and the depth if it has a bound or no class has a scope.
semantics::Bounds within(semantics::Bounds bounds, std::uint32_t size) {
  const auto limit = [size](std::uint32_t& bound) {
    if (bound != semantics::kUnbounded) bound = std::min(bound, size);
  };
  std::ranges::for_each(bounds.scope, limit);
  limit(bounds.k);
  if (bounds.scope.empty()) bounds.k = std::min(bounds.k, size);
  return bounds;
}

/// Returns the work of the task within the bounds, or `most` if that does not suffice.
Work trial(Task task, const semantics::Bounds& bounds, Work most) {
  task.bounds = bounds;
  task.settings.budget.work_share = most;
  task.settings.budget.max_paths.reset();
  task.settings.budget.bookmark = nullptr;
  Desk desk(task);
  explore::Hooks hooks;
  hooks.keep = desk.keep();
  hooks.on_path = [](std::uint64_t, const semantics::Config&) {};
  const explore::Result result = desk.search(desk.budget(), hooks, {});
  return result.stop == explore::Stop::finished ? std::min(most, desk.work(result.steps)) : most;
}

}  // namespace

bool is_cheaper(const Task& rival, const Task& favourite) {
  Work left = std::min(kWorkOfTrials, rival.settings.budget.max_work.value_or(~Work{0}) / 4);
  bool is_rival_ahead = false;
  for (std::uint32_t size = 1; size <= kLargestTrial && left > kNegligible; size += 1 + size / 3) {
    const semantics::Bounds bounds = within(rival.bounds, size);
    // The one behind gets only the work with which it would take the lead.
    const Work limit = left / 2, ahead = trial(is_rival_ahead ? rival : favourite, bounds, limit);
    left -= ahead;
    if (ahead > kNegligible) {
      const Work to_beat = is_rival_ahead || ahead == limit ? ahead : ahead / kClearFactor,
                 behind = trial(is_rival_ahead ? favourite : rival, bounds, to_beat);
      left -= behind;
      if (behind < to_beat) is_rival_ahead = !is_rival_ahead;
    }
    if (bounds.k == rival.bounds.k && bounds.scope == rival.bounds.scope) break;
  }
  return is_rival_ahead;
}

}  // namespace heapsum::task
