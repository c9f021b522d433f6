// SPDX-License-Identifier: Apache-2.0
// The scheduler's turns, and searches that pause and resume. The judge of a resumed search is the same search without a pause.
#include <atomic>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include <heapsum/attempts/lowering_account.hpp>
#include <heapsum/task/bookmark.hpp>
#include <heapsum/task/desk.hpp>
#include <heapsum/task/scheduler.hpp>

#include "tool_run.hpp"

namespace heapsum::testing::turns_test {
namespace {

using Shares = std::vector<std::vector<task::Work>>;

/// Returns the work that each task got in each of its turns.
Shares shares_for(std::vector<task::Work> needs, task::Work all, std::size_t workers) {
  Shares got(needs.size());
  task::Scheduler({.max_work = all}, {}, workers)
      .in_shares(task::all_tasks(needs.size()), [&](const task::Turn& turn) {
        got[turn.task].push_back(*turn.work);
        const task::Work done = std::min(*turn.work, needs[turn.task]);
        needs[turn.task] -= done;
        return task::Usage{done, needs[turn.task] > 0 ? task::Lack::work : task::Lack::nothing};
      });
  return got;
}

TEST(Turns, UnusedWorkGoesToTheTaskThatLacksItForEveryNumberOfWorkers) {
  for (const std::size_t workers : {1U, 3U}) {
    EXPECT_EQ(shares_for({10, 5000, 10, 10}, 1000, workers),
              (Shares{{250}, {250, 720}, {250}, {250}}));
    EXPECT_EQ(shares_for({400, 5000}, 1000, workers), (Shares{{500}, {500}}));
  }
}

TEST(Turns, OnlyVeryLargeProgramsUseUpTheAccountOfLowering) {
  syntax::Program program;
  program.exprs.resize(200'000);
  task::LoweringAccount limited(400'000), unlimited(std::nullopt);
  for (int n = 0; n < 20; ++n) EXPECT_TRUE(limited.affords_more_than(program));
  program.exprs.resize(300'000);
  EXPECT_TRUE(limited.affords_more_than(program));
  EXPECT_FALSE(limited.affords_more_than(program));
  EXPECT_TRUE(unlimited.affords_more_than(program));
}

struct Searched {
  explore::Result result;
  std::vector<std::uint64_t> failures{};  // the steps of each path that fails
};

Searched searched(const programs::Target& target, const task::Settings& how) {
  task::Task task = task::task_of(target, how).value();
  task.deadline = {};
  task::Desk desk(task);
  Searched all;
  explore::Hooks hooks;
  hooks.on_path = [&](std::uint64_t, const semantics::Config& c) {
    if (semantics::is_error(c.outcome().kind)) all.failures.push_back(c.steps);
  };
  all.result = desk.search(desk.budget(), hooks, {});
  return all;
}

void expect_same(const Searched& resumed, const Searched& whole) {
  EXPECT_EQ(resumed.result.stop, whole.result.stop);
  EXPECT_EQ(resumed.result.ended, whole.result.ended);
  EXPECT_EQ(resumed.result.cuts, whole.result.cuts);
  EXPECT_EQ(resumed.result.heaps_left_out, whole.result.heaps_left_out);
  EXPECT_EQ(resumed.result.arrays_left_out, whole.result.arrays_left_out);
  EXPECT_EQ(resumed.failures, whole.failures);
}

programs::Target example(const std::string& name) {
  programs::Wanted wanted;
  wanted.program = (root() / name).string();
  return programs::read(wanted, 0).value();
}

TEST(Turns, APathThatWasFoundGetsItsInputAfterTheBudgetHasEnded) {
  const ScratchFile file(
      "(((class C ([int n]) ((bool m [C a] [C b] (assert (((a $ n) * 3) != ((b $ n) + 7))))))) (C "
      "m))",
      ".javalite");
  const programs::Target target = example(file.name());
  std::atomic<bool> is_interrupted = false;
  task::Settings how;
  how.budget.of_run.cancel = &is_interrupted;
  const task::Task task = task::task_of(target, how).value();
  task::Desk desk(task);
  std::vector<semantics::Config> paths;
  explore::Hooks hooks;
  hooks.on_path = [&](std::uint64_t, const semantics::Config& c) { paths.push_back(c); };
  desk.search(desk.budget(), hooks, {});
  is_interrupted = true;
  ASSERT_EQ(paths.size(), 4U);
  for (const semantics::Config& path : paths)
    EXPECT_TRUE(desk.input_of(path)) << word(path.outcome().kind);
}

const task::Settings kLazy{.mode = {semantics::PolicyName::lazy, "lazy"}, .limits = {.k = 4}};

TEST(Turns, AResumedSearchHasTheCountsAndFailuresOfAnUnbrokenOne) {
  for (const std::string& name : example_programs()) {
    if (!name.starts_with("examples/lists") && !name.starts_with("examples/trees")) continue;
    SCOPED_TRACE(name);
    const programs::Target target = example(name);
    for (task::Settings how : {kLazy, task::Settings{.limits = {.k = 2}}}) {
      how.budget.max_paths = 200;
      const Searched whole = searched(target, how);
      task::Bookmark bookmark;
      how.budget.bookmark = &bookmark;
      task::Settings turn = how;
      for (const task::Work work : {30U, 1000U, 1U, 3000U}) {
        turn.budget.max_work = work;
        searched(target, turn);
      }
      expect_same(searched(target, how), whole);
    }
  }
}

class Paused : public ::testing::Test {
 protected:
  Paused() {
    how.budget.bookmark = &bookmark;
    task::Settings turn = how;
    turn.budget.max_paths =
        whole.result.complete() + whole.result.count(semantics::OutcomeKind::cut) - 10;
    searched(target, turn);
  }

  const programs::Target target = example("examples/lists/contains.javalite");
  const Searched whole = searched(target, kLazy);
  task::Settings how = kLazy;
  task::Bookmark bookmark;
};

TEST_F(Paused, ASearchDoesNotRepeatMostOfItsSteps) {
  const Searched resumed = searched(target, how);
  expect_same(resumed, whole);
  EXPECT_LT(2 * resumed.result.steps, whole.result.steps);
  EXPECT_TRUE(bookmark.nodes.empty());
}

TEST_F(Paused, ASearchThatForksOtherwiseSkipsNothing) {
  ASSERT_FALSE(bookmark.nodes.empty());
  ++bookmark.nodes.back().siblings;
  const Searched resumed = searched(target, how);
  EXPECT_EQ(resumed.result.ended, whole.result.ended);
  EXPECT_EQ(resumed.result.steps, whole.result.steps);
}

TEST_F(Paused, ASearchWithinOtherBoundsBeginsAnew) {
  how.limits.unwind = 6;
  const Searched other = searched(target, how);
  EXPECT_EQ(other.result.steps, searched(target, how).result.steps);
}

}  // namespace
}  // namespace heapsum::testing::turns_test
