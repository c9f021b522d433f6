// SPDX-License-Identifier: Apache-2.0
// The schedule of searches by calls gives more work to the kind of round that finds something.
#include <functional>
#include <vector>

#include <gtest/gtest.h>

#include <heapsum/calls/schedule.hpp>

namespace heapsum::testing::call_schedule_test {
namespace {

using calls::Schedule;
using calls::Step;
using calls::Yield;

bool is_concrete(const Step& step) { return step.round.input == calls::Input::concrete; }

std::vector<Step> steps(Schedule::Aim aim, const std::function<bool(const Step&)>& finds) {
  std::vector<Step> all;
  Schedule schedule(aim);
  while (const auto step = schedule.next())
    schedule.note(all.emplace_back(*step), finds(*step) ? Yield::something : Yield::nothing);
  return all;
}

/// Returns the work of the solver before the last round of the first pass on a JVM.
task::Work early_solving(const std::vector<Step>& all) {
  task::Work work = 0, so_far = 0;
  for (const Step& step : all)
    if (!is_concrete(step))
      so_far += step.round.work;
    else if (step.pass == 0)
      work = so_far;
  return work;
}

TEST(CallSchedule, TheKindThatFindsSomethingGoesFirstAndNoRoundIsLost) {
  const auto by_jvm = steps(Schedule::Aim::failures, is_concrete);
  const auto by_none = steps(Schedule::Aim::failures, [](const Step&) { return false; });
  const auto by_solver = steps(Schedule::Aim::failures, std::not_fn(is_concrete));
  EXPECT_LT(early_solving(by_jvm), early_solving(by_none));
  EXPECT_LT(early_solving(by_none), early_solving(by_solver));
  const auto concrete = static_cast<std::size_t>(
      std::ranges::count(calls::kRounds, calls::Input::concrete, &calls::Round::input));
  for (const auto& all : {by_jvm, by_none, by_solver})
    EXPECT_EQ(all.size(), 2 * calls::kRounds.size() + concrete);
}

TEST(CallSchedule, APoolEndsAfterAWholePassWithoutANewGoal) {
  const auto last_pass = [](const std::function<bool(const Step&)>& finds) {
    unsigned pass = 0;
    for (const Step& step : steps(Schedule::Aim::goals, finds)) pass = std::max(pass, step.pass);
    return pass;
  };
  EXPECT_EQ(last_pass([](const Step&) { return false; }), 0U);
  EXPECT_EQ(last_pass([](const Step& s) { return is_concrete(s) && s.pass < 3; }), 3U);
  EXPECT_EQ(last_pass([](const Step& s) { return !is_concrete(s) && s.round.calls == 2; }), 1U);
}

}  // namespace
}  // namespace heapsum::testing::call_schedule_test
