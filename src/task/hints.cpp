// SPDX-License-Identifier: Apache-2.0
// Hints at faster options. Counts say where the work of a run went, and so which options could help. They cannot say what those
// options cost instead: `--k none` saves the aliases at the bound, but gives a recursion over a tree far more paths. So the options
// are tried first, at small bounds and for a small share of the run's work.
#include <algorithm>
#include <chrono>
#include <cmath>
#include <optional>

#include <fmt/format.h>

#include <heapsum/report/comparison.hpp>
#include <heapsum/syntax/assumptions.hpp>
#include <heapsum/task/advice.hpp>
#include <heapsum/task/exploration.hpp>

#include "strategy.hpp"
#include "unfolding.hpp"

namespace heapsum::task {
namespace {

using semantics::kUnbounded;

/// About microseconds. The rates of `Work` are meant for limits, and are too coarse to compare two policies.
struct RunCost {
  double steps = 0, queries = 0, aliases = 0, numbers = 0;
  [[nodiscard]] double total() const { return steps + queries + aliases + numbers; }
};

RunCost cost_of(const report::Stats& stats) {
  constexpr double kStep = 0.04, kQuery = 0.25, kSplit = 0.45, kSearch = 10, kIntegers = 2000,
                   kUndecided = kBriefEffort * kWorkOfEffort;
  const auto sum = [](const auto& counts, std::initializer_list<const char*> names) {
    double all = 0;
    for (const char* name : names) all += static_cast<double>(report::count_of(counts, name));
    return all;
  };
  return {.steps = kStep * static_cast<double>(stats.steps),
          .queries = kQuery * sum(stats.queries, {"total"}) +
                     kSplit * sum(stats.splits, {"read over write", "select", "atom", "implied"}),
          .aliases = kSplit * sum(stats.splits, {"alias", "depth"}),
          .numbers = kSearch * sum(stats.queries, {"sat", "orders", "parts"}) +
                     kIntegers * sum(stats.parts, {"integers"}) +
                     kWorkOfZ3 * (sum(stats.queries, {"z3"}) + sum(stats.parts, {"z3", "ranges"})) +
                     kUndecided * (sum(stats.queries, {"unknown"}) + sum(stats.parts, {"unknown"}))};
}

/// The size of a task is its k, or else its --unwind less one.
std::uint32_t size_of(const semantics::Bounds& bounds) {
  return bounds.k != kUnbounded ? bounds.k : std::max(bounds.unwind, 1U) - 1;
}

/// Tries a rival against the task at growing sizes, until a share of work is spent.
class Contest {
 public:
  Contest(const Task& task, Work most) : task_(task), left_(most) {}

  /// Extrapolates the last two ratios of the costs to the size of the task. Only a rising ratio is taken to go on.
  bool is_won_by(const Task& rival) {
    constexpr double kClearRatio = 0.67;
    std::optional<double> ratio, trend;
    std::uint32_t reached = 0;
    for (std::uint32_t size = 0; size < size_of(task_.bounds); size += 1 + size / 4) {
      const std::optional<double> own = cost_at(task_, size, left_ / 2);
      if (!own) break;
      const std::optional<double> other = cost_at(rival, size, left_);
      if (!other) return false;
      if (ratio) trend = std::pow(*other / *own / *ratio, 1.0 / (size - reached));
      ratio = *other / *own;
      reached = size;
    }
    return ratio && trend &&
           *ratio * std::pow(std::max(*trend, 1.0), size_of(task_.bounds) - reached) < kClearRatio;
  }

 private:
  /// Returns nothing unless the run ends within the work.
  std::optional<double> cost_at(Task task, std::uint32_t size, Work most) {
    constexpr double kSetup = 5, kWorkOfCost = 10;
    if (most == 0) return std::nullopt;
    if (task.bounds.k != kUnbounded) task.bounds.k = size;
    task.bounds.unwind = static_cast<std::uint32_t>(std::max<std::uint64_t>(
        std::uint64_t{task.bounds.unwind} * (size + 1) / (size_of(task_.bounds) + 1), 1));
    task.settings.budget.max_work = most;
    const report::Tail tail = explored(task, {.first = 0}, {});
    const RunCost cost = cost_of(tail.stats);
    const double work = cost.numbers + kWorkOfCost * (cost.total() - cost.numbers);
    left_ -= std::min(left_, tail.complete() ? static_cast<Work>(work) : most);
    return tail.complete() ? std::optional(kSetup + cost.total()) : std::nullopt;
  }

  const Task& task_;
  Work left_;
};

/// Returns the task without the limits that its run may have reached. The trials get a moment beyond its deadline.
Task for_trials(Task task) {
  constexpr std::chrono::milliseconds kMoment{500};
  if (task.deadline) task.deadline = std::max(*task.deadline, Clock::now() + kMoment);
  task.settings.budget.max_paths.reset();
  task.settings.budget.work_share.reset();
  task.settings.budget.of_run.account = nullptr;
  return task;
}

const Mode kLazierSharp{semantics::PolicyName::lazier_sharp, "lazier#"};

std::string hint_at_search(const Task& task, const report::Tail& tail) {
  if (tail.complete() || !syntax::has_assumptions(task.program()) || task.searched_for ||
      !task.program().by_contract.empty() || task.settings.merge != explore::Merge::none ||
      tail.stats.excluded <= tail.stats.complete + tail.stats.cut)
    return {};
  Settings settings = task.settings;
  settings.mode = kLazierSharp;
  settings.invariant = Invariant::search;
  auto found = task_of(task.target, settings);
  if (!found || !found.value().searched_for) return {};
  Task rival = std::move(found).value();
  rival.deadline = task.deadline;
  if (!is_cheaper(rival, task)) return {};
  return "most paths of this run were excluded; --mode lazier# --invariant search follows only the "
         "paths that a valid input takes";
}

std::string hint_at_aliases(const Task& task, const report::Tail& tail, const RunCost& cost) {
  constexpr double kLeastShare = 0.3, kMostWork = 3e6;
  if (cost.aliases < kLeastShare * cost.total()) return {};
  const auto is_faster = [&](const Task& rival) {
    return Contest(task, static_cast<Work>(std::min(cost.total() / 2, kMostWork))).is_won_by(rival);
  };
  if (report::count_of(tail.stats.rules, "ceks/dispatch") > 0) {
    Task lazy = task;
    lazy.settings.mode = kLazierSharp;
    if (is_faster(lazy))
      return "much of this run went into aliases, and dispatch fixes the class of each object "
             "anyway; --mode lazier# forks on both, and needs no solver for them";
  }
  // Without a scope, nearly all splits on aliases and on depth are for k.
  if (task.bounds.k == kUnbounded || !task.bounds.scope.empty()) return {};
  Task any_depth = task;
  any_depth.bounds.k = kUnbounded;
  if (!is_faster(any_depth)) return {};
  return fmt::format(
      "much of this run went into aliases that only --k {} forces; --k none --unwind {} needs none "
      "of them, and covers inputs of any depth",
      task.bounds.k, task.bounds.unwind);
}

bool is_stopped_by_limit(const report::Tail& tail) { return !tail.complete() && tail.stop != explore::Stop::interrupted; }

/// Its bounds mean something else, so no trial can compare it. The hint says what it does, and promises no speed.
std::string hint_at_unfolding(const Task& task, const report::Tail& tail) {
  if (task.input || !is_stopped_by_limit(tail) || !could_unfold(task)) return {};
  const Settings& given = task.settings;
  std::string without;
  const auto drop = [&](bool is_given, const char* option) {
    if (is_given) without += (without.empty() ? " in place of " : " and ") + std::string(option);
  };
  drop(given.mode.policy != semantics::PolicyName::summary, "--mode");
  drop(given.sets == Sets::listed, "--sets");
  drop(given.merge != explore::Merge::none && given.invariant != Invariant::guard, "--merge");
  drop(!given.limits.scope.empty(), "--scope");
  return fmt::format(
      "heapsum: hint: --invariant unfold{} evaluates this invariant only where the method goes, and has one path for each flow of the "
      "method; --k then counts the levels of the invariant's recursion\n", without);
}

std::string hint_by_trials(const Task& task, const report::Tail& tail) {
  constexpr double kSlow = 300'000;
  const RunCost cost = cost_of(tail.stats);
  const bool is_limited = is_stopped_by_limit(tail);
  // No option makes arithmetic easier.
  if (task.input || task.unfolded || (!is_limited && (!tail.complete() || cost.total() < kSlow)) ||
      2 * cost.numbers > cost.total())
    return {};
  const Task tried = for_trials(task);
  std::string hint = hint_at_search(tried, tail);
  if (hint.empty() && tail.stop != explore::Stop::max_paths) hint = hint_at_aliases(tried, tail, cost);
  return hint.empty() ? "" : "heapsum: hint: " + hint + '\n';
}

}  // namespace

std::string advice_on_speed(const Task& task, const report::Tail& tail) {
  return hint_at_unfolding(task, tail) + hint_by_trials(task, tail);
}

}  // namespace heapsum::task
