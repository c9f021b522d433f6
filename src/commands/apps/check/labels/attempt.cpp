// SPDX-License-Identifier: Apache-2.0
#include <heapsum/apps/check/attempt.hpp>

#include <algorithm>
#include <chrono>
#include <new>
#include <utility>

#include <fmt/format.h>

#include <heapsum/apps/check/refusing_writers.hpp>
#include <heapsum/naming/named_places.hpp>
#include <heapsum/projects/targets.hpp>

#include "method.hpp"

namespace heapsum::check {

namespace {

constexpr std::chrono::seconds kLongestReplay{10};
constexpr Work kLeastEffort = 20, kWorkOfAsking = 300'000;
constexpr int kMostLowerings = 8;
// An endless run on known values has to be cut within the limit on work, or nobody looks at it.
constexpr std::uint32_t kDeepestStack = 100, kMostIterations = 1100;
// The work of lowering is about proportional to the size of its result.
constexpr Work kWorkOfExpression = 2;

std::string obstacle_in(const CheckedMethod& found, const programs::Target& target) {
  if (found.unsupported.empty()) return {};
  const auto where =
      report::NamedPlaces(target.program, java_of(target))[*found.unsupported.begin()];
  return fmt::format("{}: {}", report::shown(where), where.text);
}

struct Hunted {
  Attempted result;
  std::set<syntax::ExprId> unsupported{};
};

Hunted hunt_in(const programs::Target& target, const Attempt& attempt, Hunt hunt) {
  auto made = task::task_of(target, attempt.how);
  if (!made) return {{.obstacle = made.error()}};
  task::Task task = std::move(made).value();
  task.deadline = attempt.deadline;
  if (hunt.is_driver) task.settings.sets = task::Sets::listed;  // it has no input heap
  task.bounds.stack = std::min(task.bounds.stack, kDeepestStack);
  task.bounds.forced_rounds = std::min(task.bounds.forced_rounds, kMostIterations);
  // One hard query must not take several times the work of a brief attempt.
  if (const auto work = attempt.how.budget.work(); work && hunt.is_driver)
    task.effort = static_cast<unsigned>(
        std::clamp<Work>(*work / task::kWorkOfEffort + 1, kLeastEffort, task.effort));
  hunt.is_wanted = attempt.is_wanted;
  hunt.is_library = attempt.is_library;
  task::Reporter silent({}, 1);
  CheckedMethod found =
      check_method(task, {attempt.java, attempt.patience, kLongestReplay, {}, &hunt}, {}, silent);
  const bool is_late = task.budget().is_late();
  return {
      {.defects = defects_in(found.table.confirmed()),
       .unconfirmed = defects_in(found.table.unconfirmed()),
       .complete = found.ended - (hunt.is_driver ? found.returned_false : 0),
       .is_stopped = found.has_unexplored || is_late,
       .is_bounded = found.left_out_by().any(),
       .obstacle = obstacle_in(found, target),
       .work = found.work - task::kWorkOfSetup + kWorkOfExpression * target.program.exprs.size()},
      found.unsupported};
}

Attempted explored(programs::TargetSupply& supply, const Attempt& attempt) {
  Attempted all;
  const auto served = supply.serve(attempt.deadline, [&](const auto& target) {
    Hunted found = hunt_in(*target, attempt, {.may_widen = supply.may_grow()});
    found.result.work += all.work;
    found.result.complete = std::max(all.complete, found.result.complete);
    all = std::move(found.result);
    return lower::Need{std::move(found.unsupported)};
  });
  if (!served.last)
    return {.obstacle = served.last.error().substr(0, served.last.error().find('\n'))};
  all.is_stopped |= served.is_late;
  return all;
}

Attempted within_memory(const std::function<Attempted()>& attempt) {
  try {
    return attempt();
  } catch (const std::bad_alloc&) {
    return {.is_stopped = true, .obstacle = "memory ran out"};
  }
}

}  // namespace

Attempted attempt_method(const Lowering& lowering, lower::Extent& extent, const Attempt& attempt) {
  const auto shared = [&](const lower::Demand& demand) -> programs::TargetSupply::Made {
    auto made = lowering(demand);
    if (!made) return Failure{made.error()};
    return std::make_shared<const programs::Target>(std::move(made).value());
  };
  programs::TargetSupply supply(shared, {attempt.how.budget.of_run, extent},
                                {.most_programs = kMostLowerings});
  Attempted all = within_memory([&] { return explored(supply, attempt); });
  extent = supply.extent();
  return all;
}

Attempted attempt_driver(const drivers::Drivers& drivers, const drivers::Driver& driver,
                         const Attempt& attempt) {
  Attempt on_values = attempt;
  on_values.how.limits.symbolic_null = on_values.how.limits.symbolic_alias = false;
  on_values.how.merge = explore::Merge::none;
  // The label of a `throw` may depend on the calls.
  if (attempt.is_wanted)
    on_values.is_wanted = [&](const report::Defect& d) {
      if (!d.cause || !d.cause->is_by_throw) return attempt.is_wanted(d);
      report::Defect by_calls = d;
      by_calls.scenario.calls =
          calls_of_failure(drivers, driver, driver.draws_in(d.scenario), d, attempt);
      return attempt.is_wanted(by_calls);
    };
  Attempted all = within_memory(
      [&] { return hunt_in(*drivers.target(driver), on_values, {.is_driver = true}).result; });
  std::erase_if(all.defects, [&](const report::Defect& d) {
    return !is_careful(drivers, driver, driver.draws_in(d.scenario), attempt);
  });
  for (report::Defect& d : all.defects) {
    const jvm::Draws draws = driver.draws_in(d.scenario);
    d.scenario.statements = driver.java(draws, drivers::Notation::statements);
    d.scenario.calls = calls_of_failure(drivers, driver, draws, d, attempt);
    d.made_by = driver.java(draws, drivers::Notation::calls);
  }
  return all;
}

bool is_careful(const drivers::Drivers& drivers, const drivers::Driver& driver,
                const jvm::Draws& draws, const Attempt& attempt) {
  if (attempt.rules.empty()) return true;
  const auto would_be_true = [&](std::size_t move, const callers::Call& test) {
    const auto asking = driver.asking(draws, move, test);
    if (!asking) return true;
    Attempt brief{.how = attempt.how,
                  .deadline = attempt.deadline,
                  .patience = attempt.patience,
                  .is_library = attempt.is_library,
                  .is_wanted = [](const report::Defect&) { return false; }};
    brief.how.budget.bookmark = nullptr;
    brief.how.budget.max_work = brief.how.budget.work_share = kWorkOfAsking;
    const Attempted ran = attempt_driver(drivers, *asking, brief);
    return ran.complete > 0 || ran.is_stopped || ran.is_bounded || !ran.obstacle.empty();
  };
  return !drivers.breach(driver.calls(draws),
                         {.rules = attempt.rules, .would_be_true = would_be_true});
}

}  // namespace heapsum::check
