// SPDX-License-Identifier: Apache-2.0
// The watchdog's decisions, on readings that the tests make up.
#include <heapsum/cli/budget/overshoot.hpp>

#include <gtest/gtest.h>

namespace heapsum::testing::overshoot_test {
namespace {

using cli::Overshoot;
using Action = Overshoot::Action;
using Seconds = Overshoot::Seconds;

constexpr std::uint64_t kMegabyte = 1U << 20U;

Overshoot::Reading busy(double seconds) { return {Seconds(seconds), Seconds(seconds)}; }

TEST(Watchdog, ALateRunIsCancelledAndThenEndedWithinThreeSeconds) {
  Overshoot run(Seconds(20), 0);
  EXPECT_EQ(run.after(busy(20)), Action::none);
  EXPECT_EQ(run.after(busy(1)), Action::none);
  EXPECT_EQ(run.after(busy(1)), Action::cancel);
  EXPECT_EQ(run.after(busy(0.75)), Action::end_for_time);
}

TEST(Watchdog, ARunWithoutLimitsIsEndedOnlyAfterAnInterrupt) {
  Overshoot run(Seconds(0), 0);
  EXPECT_EQ(run.after(busy(30)), Action::none);
  EXPECT_EQ(run.after({.memory = 900 * kMegabyte, .is_interrupted = true}), Action::none);
  EXPECT_EQ(run.after(busy(2.75)), Action::end_for_time);
}

TEST(Watchdog, ALimitOnWorkImpliesAGenerousLimitOnTime) {
  Overshoot run(Overshoot::time_for_work(2'000'000), 0);
  EXPECT_EQ(run.after(busy(360)), Action::none);
  EXPECT_EQ(run.after(busy(2)), Action::cancel);
  EXPECT_EQ(run.after(busy(20)), Action::end_for_time);
}

TEST(Watchdog, WaitingDoesNotCountAndThreadsCountOnce) {
  Overshoot run(Seconds(1), 0);
  EXPECT_EQ(run.after(busy(1)), Action::none);
  EXPECT_EQ(run.after({.elapsed = Seconds(600), .processor = Seconds(0.5)}), Action::none);
  EXPECT_EQ(run.after({.elapsed = Seconds(0.5), .processor = Seconds(32)}), Action::none);
}

TEST(Watchdog, ALongRunGetsMoreTimeForItsResults) {
  Overshoot run(Seconds(3600), 0);
  EXPECT_EQ(run.after(busy(3600)), Action::none);
  EXPECT_EQ(run.after(busy(100)), Action::cancel);
  EXPECT_EQ(run.after(busy(100)), Action::end_for_time);
}

TEST(Watchdog, MemoryMayExceedItsLimitByAboutHalf) {
  Overshoot run(Seconds(0), 200 * kMegabyte);
  EXPECT_EQ(run.after({.memory = 300 * kMegabyte}), Action::none);
  EXPECT_EQ(run.after({.memory = 320 * kMegabyte}), Action::end_for_memory);
}

}  // namespace
}  // namespace heapsum::testing::overshoot_test
