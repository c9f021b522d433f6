// SPDX-License-Identifier: Apache-2.0
#include <heapsum/calls/solved.hpp>

#include <algorithm>
#include <new>
#include <tuple>

#include <heapsum/attempts/ladder.hpp>
#include <heapsum/java/resolve.hpp>
#include <heapsum/task/desk.hpp>

namespace heapsum::calls {

namespace {

constexpr std::uint32_t kLength = 8, kDeepestStack = 100, kMostIterations = 1100;
constexpr unsigned kEffortOfQuery = 60;

void explore_driver(const task::Task& task, const drivers::Driver& driver, const std::string& file,
                    Solved& into) {
  const syntax::Program& program = task.program();
  task::Desk desk(task);
  desk.machine().remember(
      [](const semantics::Event& e) { return e.kind == semantics::Event::Kind::branch; });
  std::set<std::tuple<syntax::ExprId, bool, semantics::OutcomeKind>> taken;
  explore::Hooks hooks;
  hooks.on_path = [&](std::uint64_t, const semantics::Config& c) {
    const semantics::OutcomeKind kind = c.outcome().kind;
    if (kind == semantics::OutcomeKind::excluded) return;
    bool is_new = (is_error(kind) || kind == semantics::OutcomeKind::returned) &&
                  taken.emplace(c.outcome().where, true, kind).second;
    for (const semantics::Event& e : c.history.events()) {
      if (e.kind != semantics::Event::Kind::branch ||
          !taken.emplace(e.where, e.result, kind).second)
        continue;
      const std::string in = program.source.file_at(program[e.where].where.begin);
      is_new |= in == file || in.starts_with(drivers::kDriver);
    }
    // A JVM also finishes a path that was cut, or that came to unsupported code.
    if (const auto input = is_new ? desk.input_of(c) : std::nullopt)
      into.inputs.push_back(driver.draws_in(
          java::scenario_of(java::JavaView(program, *java_of(task.target)), *input)));
  };
  into.work = desk.work(desk.search(desk.budget(), hooks, {}).steps);
}

}  // namespace

Solved solved(const drivers::Drivers& drivers, const drivers::Driver& driver,
              const SolverWish& wish) {
  task::Settings how{.limits = task::with_length({.k = 2}, kLength),
                     .budget = {.of_run = wish.patience, .max_work = wish.work}};
  how.sets = task::Sets::listed;  // a driver has no input heap
  how.limits.symbolic_null = how.limits.symbolic_alias = false;
  Solved found;
  try {
    const auto target = drivers.target(driver);
    task::Task task = task::task_of(*target, how).value();
    task.deadline = wish.patience.deadline;
    task.bounds.stack = std::min(task.bounds.stack, kDeepestStack);
    task.bounds.forced_rounds = std::min(task.bounds.forced_rounds, kMostIterations);
    task.effort = kEffortOfQuery;
    explore_driver(task, driver, wish.file, found);
  } catch (const std::bad_alloc&) {
    found.work = wish.work;
  }
  return found;
}

}  // namespace heapsum::calls
