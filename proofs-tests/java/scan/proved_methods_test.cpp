// SPDX-License-Identifier: Apache-2.0
// The seeded calls of a method that is proved safe end when they can reach nothing new.
#include <gtest/gtest.h>

#include <heapsum/apps/scan/scan.hpp>

#include "java/java_tools.hpp"

namespace heapsum::testing::proved_methods_test {
namespace {

TEST(ProvedMethods, GetOneRoundOfCallsIfThatTakesAllTheirBranches) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  programs::Wanted wanted{};
  wanted.program = folder.write("Count.java", std::string_view(R"(public class Count {
  private int total;
  public int step(int x) { if (x > 0) total += x; return total; }
})"));
  const auto project = programs::Project::open(wanted, "", 0);
  ASSERT_TRUE(project) << project.error();
  const std::set<programs::Entry> step{{"Count", "step(I)I"}};
  const auto rounds = [&](const std::set<programs::Entry>& proved) {
    int count = 0;
    const scan::Settings settings{.budget = {.timeout_seconds = 0, .max_work = 150'000},
                                  .jobs = 1,
                                  .passes = scan::Passes::concrete,
                                  .on_progress = [&](const task::Progress&) { ++count; },
                                  .methods = step,
                                  .proved = proved};
    EXPECT_TRUE(
        scan::scanned(*project.value(), settings, task::Clock::now()).methods.at(0).is_called);
    return count;
  };
  EXPECT_EQ(rounds(step), 1);
  EXPECT_GT(rounds({}), 3);
}

}  // namespace
}  // namespace heapsum::testing::proved_methods_test
