// SPDX-License-Identifier: Apache-2.0
#include "strategy.hpp"

#include <algorithm>
#include <optional>
#include <vector>

#include <heapsum/task/desk.hpp>

namespace heapsum::task {

namespace {

/// A difference below this work does not matter.
constexpr Work kNegligible = 50'000;
/// All trials together take about this work at most.
constexpr Work kWorkOfTrials = 600'000;
/// The rival must need less than this share of the favourite's work.
constexpr double kClearRatio = 0.5;
constexpr std::uint32_t kLargestTrial = 64;

bool has_scope_for_each_class(const Task& task) {
  for (std::size_t i = 0; i < task.program().classes.size(); ++i)
    if (task.program().classes[i].kind == syntax::Class::Kind::concrete &&
        task.bounds.scope_of(syntax::ClassId(i)) == semantics::kUnbounded)
      return false;
  return true;
}

/// Limits the objects of each class that has a scope. The depth is limited only if a class has none, since a tight --k turns
/// off the tree of the search.
semantics::Bounds within(const Task& task, std::uint32_t size) {
  semantics::Bounds bounds = task.bounds;
  const auto limit = [size](std::uint32_t& bound) {
    if (bound != semantics::kUnbounded) bound = std::min(bound, size);
  };
  std::ranges::for_each(bounds.scope, limit);
  if (!has_scope_for_each_class(task)) limit(bounds.k);
  if (bounds.scope.empty()) bounds.k = std::min(bounds.k, size);
  return bounds;
}

/// Returns bounds that grow by about a quarter, up to those of the task.
std::vector<semantics::Bounds> ladder_to(const Task& task) {
  std::vector<semantics::Bounds> all;
  for (std::uint32_t size = 1; size <= kLargestTrial; size += 1 + size / 4) {
    const semantics::Bounds& last = all.emplace_back(within(task, size));
    if (last.k == task.bounds.k && last.scope == task.bounds.scope) break;
  }
  return all;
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

/// The rival's work divided by the favourite's, from one step of the ladder to the next.
class Forecast {
 public:
  void add(double ratio) {
    if (ratio_) trend_ = ratio / *ratio_;
    ratio_ = ratio;
  }
  /// Assumes that each further step changes the ratio as the last one did.
  [[nodiscard]] std::optional<double> after(std::size_t steps) const {
    std::optional<double> ratio = ratio_;
    for (; ratio && steps > 0; --steps) *ratio *= trend_;
    return ratio;
  }

 private:
  std::optional<double> ratio_;
  double trend_ = 1;
};

double ratio_of(Work rival, Work favourite) {
  constexpr Work kNoise = 1000;
  return static_cast<double>(rival + kNoise) / static_cast<double>(favourite + kNoise);
}

}  // namespace

bool is_cheaper(const Task& rival, const Task& favourite) {
  Work left = std::min(kWorkOfTrials, rival.settings.budget.max_work.value_or(~Work{0}) / 4);
  const auto spend = [&left](const Task& task, const semantics::Bounds& bounds, Work most) {
    const Work work = trial(task, bounds, most);
    left -= std::min(left, work);
    return work;
  };
  const std::vector<semantics::Bounds> ladder = ladder_to(rival);
  Forecast forecast;
  std::size_t step = 0;
  for (Work before = 0; step < ladder.size() && left > kNegligible; ++step) {
    const Work most = left / 2, usual = spend(favourite, ladder[step], most);
    if (usual < most && usual <= kNegligible && !forecast.after(0)) {
      before = usual;
      continue;
    }
    // A trend needs two ratios, so the rival catches up on the step before.
    if (step > 0 && !forecast.after(0))
      forecast.add(ratio_of(spend(rival, ladder[step - 1], most / 2), before));
    const Work other = spend(rival, ladder[step], most);
    if (usual == most && other == most) break;
    // A trial that was stopped gives only a bound on the ratio.
    const double ratio = ratio_of(other, usual), expected = forecast.after(1).value_or(ratio);
    forecast.add(usual == most ? std::min(ratio, expected)
                               : (other == most ? std::max(ratio, expected) : ratio));
    if (usual == most || other == most) left = 0;
  }
  return forecast.after(ladder.size() - step).value_or(1) < kClearRatio;
}

}  // namespace heapsum::task
