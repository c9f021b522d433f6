// SPDX-License-Identifier: Apache-2.0
#include <heapsum/apps/check/attempt.hpp>

#include <algorithm>
#include <chrono>
#include <new>
#include <utility>

#include <fmt/format.h>

#include <heapsum/report/describe.hpp>

#include "method.hpp"

namespace heapsum::check {

namespace {

constexpr std::chrono::seconds kLongestReplay{10};
constexpr int kMostLowerings = 8;
// An endless run on known values has to be cut within the limit on work, or nobody looks at it.
constexpr std::uint32_t kDeepestStack = 100, kMostIterations = 1100;
// The work of lowering is about proportional to the size of its result.
constexpr Work kWorkOfExpression = 2;

std::set<std::string> libraries_of(const programs::Target& target, const Attempt& attempt) {
  std::set<std::string> all;
  for (const auto& [lowered, name] : target.java->classes)
    if (attempt.is_library && !classfile::is_of_the_runtime(name) && attempt.is_library(name))
      all.insert(name);
  return all;
}

Attempted result_of(CheckedMethod found, const programs::Target& target) {
  Attempted all{.defects = std::move(found.defects),
                .unconfirmed = std::move(found.unconfirmed),
                .is_stopped = found.is_stopped,
                .is_bounded = found.left_out_by.any()};
  if (found.unsupported.empty()) return all;
  const auto where =
      report::DescribedPlaces(target.program, target.java)[*found.unsupported.begin()];
  all.obstacle = fmt::format("{}: {}", report::shown(where), where.text);
  return all;
}

Attempted explored_on_demand(const Lowering& lowering, lower::Demand& demand,
                             const Attempt& attempt, Hunt hunt) {
  demand.deadline = attempt.deadline;
  demand.cancel = attempt.how.budget.cancel;
  task::Reporter silent({}, 1);
  Work work = 0;
  std::uint64_t complete = 0;
  for (int n = 1;; ++n) {
    const auto target = lowering(demand);
    if (!target) return {.obstacle = target.error().substr(0, target.error().find('\n'))};
    auto made = task::task_of(target.value(), attempt.how);
    if (!made) return {.obstacle = made.error()};
    task::Task task = std::move(made).value();
    task.deadline = attempt.deadline;
    task.bounds.stack = std::min(task.bounds.stack, kDeepestStack);
    task.bounds.forced_rounds = std::min(task.bounds.forced_rounds, kMostIterations);
    hunt.may_widen = n < kMostLowerings;
    const Java java{attempt.java, attempt.patience, kLongestReplay,
                    libraries_of(target.value(), attempt), &hunt};
    CheckedMethod found = check_method(task, java, {}, silent);
    work += found.work - task::kWorkOfSetup + kWorkOfExpression * task.program().exprs.size();
    complete = std::max(complete, found.ended - (hunt.is_driver ? found.returned_false : 0));
    if (hunt.may_widen && demand.widen(target.value().deferred, found.unsupported)) continue;
    Attempted all = result_of(std::move(found), target.value());
    all.work = work;
    all.complete = complete;
    all.is_stopped |= attempt.deadline && task::Clock::now() >= *attempt.deadline;
    return all;
  }
}

Attempted within_memory(const Lowering& lowering, lower::Demand& demand, const Attempt& attempt,
                        const Hunt& hunt) {
  try {
    return explored_on_demand(lowering, demand, attempt, hunt);
  } catch (const std::bad_alloc&) {
    return {.is_stopped = true, .obstacle = "memory ran out"};
  }
}

}  // namespace

Attempted attempt_method(const Lowering& lowering, lower::Demand& demand, const Attempt& attempt) {
  return within_memory(lowering, demand, attempt, {.is_wanted = attempt.is_wanted});
}

Attempted attempt_driver(const programs::Drivers& drivers, std::size_t wish, lower::Demand& demand,
                         const Attempt& attempt) {
  Attempt on_values = attempt;
  on_values.how.limits.symbolic_null = on_values.how.limits.symbolic_alias = false;
  Attempted all =
      within_memory([&](const lower::Demand& d) { return drivers.target(wish, d); }, demand,
                    on_values, {.is_wanted = attempt.is_wanted, .is_driver = true});
  for (report::Defect& d : all.defects) {
    d.scenario.statements = drivers.java(wish, d.scenario, programs::Notation::statements);
    d.made_by = drivers.java(wish, d.scenario, programs::Notation::calls);
  }
  return all;
}

}  // namespace heapsum::check
