// SPDX-License-Identifier: Apache-2.0
// The scheduler's orders, and a pool of threads that follows them.
#include <atomic>
#include <set>
#include <stdexcept>
#include <string>

#include <gtest/gtest.h>

#include <heapsum/cluster/pool.hpp>

namespace heapsum::testing::cluster_scheduler_test {
namespace {

using cluster::Scheduler;
using cluster::Splitting;
using Order = Scheduler::Order;

TEST(ClusterScheduler, TheShallowestUnitGoesToTheFirstIdleWorker) {
  Scheduler scheduler(Splitting::never);
  scheduler.idle(1);
  scheduler.idle(0);
  for (const auto& [unit, depth] : {std::pair(7U, 5U), {8U, 2U}, {9U, 2U}})
    scheduler.add(unit, depth);
  EXPECT_EQ(scheduler.next(), (Order{0, 8}));
  EXPECT_EQ(scheduler.next(), (Order{1, 9}));
  EXPECT_EQ(scheduler.next(), std::nullopt);
  scheduler.idle(1);
  EXPECT_EQ(scheduler.next(), (Order{1, 7}));
  scheduler.idle(0);
  EXPECT_EQ(scheduler.next(), std::nullopt);
  EXPECT_FALSE(scheduler.is_done());
  scheduler.idle(1);
  EXPECT_TRUE(scheduler.is_done());
}

TEST(ClusterScheduler, TheWorkerWithTheLargestPartIsAskedFirstAndOnce) {
  Scheduler scheduler(Splitting::on_demand);
  for (std::size_t worker = 0; worker < 3; ++worker) scheduler.idle(worker);
  scheduler.add(0, 0);
  EXPECT_EQ(scheduler.next(), (Order{0, 0}));
  EXPECT_EQ(scheduler.next(), (Order{0}));
  EXPECT_EQ(scheduler.next(), std::nullopt);
  scheduler.add(1, 1);
  scheduler.gave(0, 2, 4);
  EXPECT_EQ(scheduler.next(), (Order{1, 1}));
  EXPECT_EQ(scheduler.next(), (Order{2, 2}));
  scheduler.idle(2);
  EXPECT_EQ(scheduler.next(), (Order{1}));
  EXPECT_EQ(scheduler.next(), (Order{0}));
}

TEST(ClusterScheduler, AStoppedOneEndsWithItsBusyWorkers) {
  Scheduler scheduler(Splitting::on_demand);
  scheduler.idle(0);
  scheduler.add(0, 0);
  scheduler.add(1, 0);
  EXPECT_TRUE(scheduler.next());
  scheduler.stop();
  EXPECT_FALSE(scheduler.is_done());
  scheduler.idle(0);
  EXPECT_EQ(scheduler.next(), std::nullopt);
  EXPECT_TRUE(scheduler.is_done());
  EXPECT_EQ(scheduler.waiting(), 1U);
}

TEST(ClusterPool, EachLeafOfATreeThatThreadsSplitIsReportedOnce) {
  constexpr std::uint32_t kDepth = 9;
  cluster::Pool pool(nullptr, 4, Splitting::on_demand, [](std::size_t, cluster::Channel& channel) {
    return [&channel](cluster::Unit unit) {
      for (; unit.depth < kDepth; unit.bytes += '0') channel.give({unit.bytes + '1', ++unit.depth});
      channel.report({.data = unit.bytes});
      return cluster::Finish{};
    };
  });
  std::multiset<std::string> leaves;
  const auto on_report = [&](std::size_t, const std::string& leaf) {
    leaves.insert(leaf);
    return true;
  };
  EXPECT_EQ(pool.run({}, {on_report, [] { return true; }}), 0U);
  EXPECT_EQ(leaves.size(), 1U << kDepth);
  EXPECT_EQ(std::set<std::string>(leaves.begin(), leaves.end()).size(), 1U << kDepth);
}

TEST(ClusterPool, WhatAHandlerThrowsReachesTheCaller) {
  cluster::Pool pool(nullptr, 2, Splitting::on_demand, [](std::size_t, cluster::Channel&) {
    return [](const cluster::Unit&) -> cluster::Finish { throw std::logic_error("broken"); };
  });
  EXPECT_THROW(pool.run({}, {{}, [] { return true; }}), std::runtime_error);
}

}  // namespace
}  // namespace heapsum::testing::cluster_scheduler_test
