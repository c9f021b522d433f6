// SPDX-License-Identifier: Apache-2.0
// Hints at faster options. Counts say where the work of a run went, and so which options could help. They cannot say what those
// options cost instead: `--k none` saves the aliases at the bound, but gives a recursion over a tree far more paths. So the options
// are tried first, for a small share of the run's work.
#include <algorithm>
#include <chrono>
#include <cmath>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include <heapsum/report/comparison.hpp>
#include <heapsum/syntax/assumptions.hpp>
#include <heapsum/task/advice.hpp>
#include <heapsum/task/desk.hpp>

#include "costs.hpp"
#include "unfolding.hpp"

namespace heapsum::task {
namespace {

using semantics::kUnbounded;

/// About microseconds. The rates of `Work` are meant for limits, and are too coarse to compare two policies.
struct RunCost {
  double steps = 0, queries = 0, aliases = 0, other_splits = 0, numbers = 0;
  [[nodiscard]] double total() const { return steps + queries + aliases + other_splits + numbers; }
  /// Each alias that a bound forces brings further splits, on the writes that it may meet.
  [[nodiscard]] bool is_for_aliases() const {
    return 3 * (aliases + other_splits) >= total() && 8 * aliases >= other_splits;
  }
};

RunCost cost_of(const report::Tail& tail) {
  const report::Stats& stats = tail.stats;
  constexpr double kStep = 0.04, kQuery = 0.25, kSplit = 0.45, kCases = 0.25, kSearch = 10,
                   kGuess = 200, kAliasesOfSearch = 8, kIntegers = 2000,
                   kUndecided = kBriefEffort * kWorkOfEffort;
  const auto sum = [](const auto& counts, std::initializer_list<const char*> names) {
    double all = 0;
    for (const char* name : names) all += static_cast<double>(report::count_of(counts, name));
    return all;
  };
  // A limit may have cut the last query short.
  const double undecided =
      std::max(sum(stats.queries, {"unknown"}) - (tail.complete() ? 0 : 1), 0.0);
  const double searches = sum(stats.queries, {"sat", "orders", "parts"});
  const double sums =
      kGuess * sum(stats.parts, {"guessed"}) + kIntegers * sum(stats.parts, {"integers"});
  // Each alias gives the tests on sums another form. Where the aliases far outnumber the searches, they have caused them.
  const double sums_of_aliases =
      sum(stats.splits, {"alias"}) > kAliasesOfSearch * searches ? sums : 0;
  return {
      .steps = kStep * static_cast<double>(stats.steps),
      .queries = kQuery * sum(stats.queries, {"total"}),
      .aliases = kSplit * sum(stats.splits, {"alias", "depth"}) +
                 kCases * sum(stats.queries, {"cases"}) + sums_of_aliases,
      .other_splits = kSplit * sum(stats.splits, {"read over write", "select", "atom", "implied"}),
      .numbers = kSearch * searches + sums - sums_of_aliases +
                 kWorkOfZ3 * (sum(stats.queries, {"z3"}) + sum(stats.parts, {"z3", "ranges"})) +
                 kUndecided * (undecided + sum(stats.parts, {"unknown"}))};
}

/// The size of a task is its k or its largest scope, whichever is less. Without these it is its --unwind less one.
std::uint32_t size_of(const semantics::Bounds& bounds) {
  std::uint32_t largest = 0;
  for (const std::uint32_t most : bounds.scope)
    if (most != kUnbounded) largest = std::max(largest, most);
  const std::uint32_t size = std::min(bounds.k, largest > 1 ? largest : kUnbounded);
  return size != kUnbounded ? size : std::max(bounds.unwind, 1U) - 1;
}

/// Tries a rival against the task, until a share of work is spent.
class Contest {
 public:
  Contest(const Task& task, Work most) : task_(task), size_(size_of(task.bounds)), left_(most) {}

  /// True if the rival ends within the work, at the size of the task.
  bool is_ended_by(const Task& rival) { return cost_of_trial(rival, left_).has_value(); }

  /// Runs both at growing sizes, and extrapolates the last two ratios of their costs to the size of the task. A ratio that
  /// rises is taken to go on rising, and one that falls to stay.
  bool is_won_by(const Task& rival) {
    constexpr double kClearRatio = 0.6;
    std::optional<double> ratio, forecast;
    for (std::uint32_t size = 0, last = 0; size < size_;
         last = std::exchange(size, size + 1 + size / 4)) {
      const std::optional<double> own = cost_of_trial(shrunk(task_, size), left_ / 2);
      const std::optional<double> other = own ? cost_of_trial(shrunk(rival, size), left_) : own;
      if (!other) return !own && forecast.value_or(1) < kClearRatio;
      const std::optional<double> before = std::exchange(ratio, *other / *own);
      if (!before) continue;
      const double steps = static_cast<double>(size_ - size) / (size - last);
      forecast = *ratio * std::pow(std::max(*ratio / *before, 1.0), steps);
    }
    return forecast.value_or(1) < kClearRatio;
  }

 private:
  [[nodiscard]] Task shrunk(Task task, std::uint32_t size) const {
    const auto shrink = [&](std::uint32_t& bound) {
      if (bound == kUnbounded || bound == 0) return;
      const std::uint64_t scaled = (std::uint64_t{bound} + 1) * (size + 1) / (size_ + 1);
      bound = static_cast<std::uint32_t>(std::max<std::uint64_t>(scaled, 1) - 1);
    };
    shrink(task.bounds.k);
    std::ranges::for_each(task.bounds.scope, shrink);
    shrink(--task.bounds.unwind);
    ++task.bounds.unwind;
    return task;
  }

  /// Returns nothing unless the run ends within the work.
  std::optional<double> cost_of_trial(Task task, Work most) {
    constexpr double kSetup = 5;
    constexpr Work kStepsOfWork = 4;
    if (most == 0) return std::nullopt;
    task.settings.budget.max_work = most;
    Desk desk(task);
    explore::Hooks hooks;
    hooks.keep = desk.keep();
    hooks.on_path = [](std::uint64_t, const semantics::Config&) {};
    const explore::Result result = desk.search(desk.budget(), hooks, {});
    const Work work = desk.work(result.steps);
    left_ -= std::min(left_, work);
    if (result.stop != explore::Stop::finished) return std::nullopt;
    report::Tail tail{.reasons = {}, .stats = costs_of(task.program(), desk.asked(), {})};
    // Only the work has the steps of an invariant that is searched for.
    tail.stats.steps = kStepsOfWork * (work - std::min(work, work_of(0, desk.asked())));
    return kSetup + cost_of(tail).total();
  }

  const Task& task_;
  std::uint32_t size_;
  Work left_;
};

bool is_faster(const Task& rival, const Task& task, const report::Tail& tail) {
  constexpr double kMostWork = 1.5e6, kMicroseconds = 1e6;
  // A unit of work takes about a tenth of a microsecond here. Only a run that the clock has stopped goes by the clock.
  const double share = tail.stop == explore::Stop::timeout ? tail.stats.seconds * kMicroseconds
                                                           : cost_of(tail).total() / 2;
  const auto work = static_cast<Work>(std::min(share, kMostWork));
  return Contest(task, work / 2).is_won_by(rival) || Contest(task, work).is_ended_by(rival);
}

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

/// Lazier# discovers objects later, so a bound on the heap admits other inputs for it.
std::string caveat_of_lazier_sharp(const Task& task) {
  if (task.bounds.k == kUnbounded && task.bounds.scope.empty()) return {};
  return "; where a bound on the input heap applies, it may cover fewer flows";
}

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
  if (!is_faster(rival, task, tail)) return {};
  return "most paths of this run were excluded; --mode lazier# --invariant search follows only the "
         "paths that a valid input takes" +
         caveat_of_lazier_sharp(task);
}

std::string hint_at_aliases(const Task& task, const report::Tail& tail, const RunCost& cost) {
  if (!cost.is_for_aliases()) return {};
  if (report::count_of(tail.stats.rules, "ceks/dispatch") > 0) {
    Task lazy = task;
    lazy.settings.mode = kLazierSharp;
    if (is_faster(lazy, task, tail))
      return "much of this run went into aliases, and dispatch fixes the class of each object "
             "anyway; --mode lazier# forks on both, and needs no solver for them" +
             caveat_of_lazier_sharp(task);
  }
  // Without a scope, nearly all splits on aliases and on depth are for k.
  if (task.bounds.k == kUnbounded || !task.bounds.scope.empty()) return {};
  Task any_depth = task;
  any_depth.bounds.k = kUnbounded;
  if (!is_faster(any_depth, task, tail)) return {};
  return fmt::format(
      "much of this run went into aliases that only --k {} forces; --k none --unwind {} needs none "
      "of them, and covers inputs of any depth",
      task.bounds.k, task.bounds.unwind);
}

bool is_stopped_by_limit(const report::Tail& tail) {
  return !tail.complete() && tail.stop != explore::Stop::interrupted &&
         tail.stop != explore::Stop::out_of_memory;
}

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
      "heapsum: hint: --invariant unfold{} evaluates this invariant only where the method goes, "
      "and has one path for each flow of the method; --k then counts the levels of the "
      "invariant's recursion\n",
      without);
}

std::string hint_by_trials(const Task& task, const report::Tail& tail) {
  constexpr double kSlow = 300'000;
  const RunCost cost = cost_of(tail);
  const bool is_limited = is_stopped_by_limit(tail);
  // No option makes other arithmetic easier.
  if (task.input || task.unfolded || (!is_limited && (!tail.complete() || cost.total() < kSlow)) ||
      2 * cost.numbers > cost.total())
    return {};
  const Task tried = for_trials(task);
  std::string hint = hint_at_search(tried, tail);
  if (hint.empty() && tail.stop != explore::Stop::max_paths)
    hint = hint_at_aliases(tried, tail, cost);
  return hint.empty() ? "" : "heapsum: hint: " + hint + '\n';
}

}  // namespace

std::string advice_on_speed(const Task& task, const report::Tail& tail) {
  return hint_at_unfolding(task, tail) + hint_by_trials(task, tail);
}

}  // namespace heapsum::task
