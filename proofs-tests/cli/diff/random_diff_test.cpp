// SPDX-License-Identifier: Apache-2.0
// heapsum diff --random: generated programs, the rules that they cover, and shrunk counterexamples.
#include <string>

#include <gtest/gtest.h>

#include "tool_run.hpp"

namespace heapsum::testing::random_diff_test {
namespace {

using nlohmann::json;

TEST(RandomDiff, CountsTheRulesInTextWithoutNamingThem) {
  const ToolRun run = shell("heapsum diff --random 5");
  EXPECT_TRUE(says(run, "rules, which --format json lists\nno disagreement\n")) << run.out;
  EXPECT_FALSE(says(run, "ceks/")) << run.out;
}

TEST(RandomDiff, FindsNoDisagreementAndCountsTheRulesOfBothPolicies) {
  const ToolRun run = shell("heapsum diff --random 60 --format json");
  EXPECT_EQ(run.exit_code, 0) << run.out << run.err;
  const json found = json::parse(run.out);
  EXPECT_EQ(found.at("related"), 60);
  const json& rules = found.at("rules");
  for (const char* rule : {"deferred/write", "lazy/initialise-alias", "ceks/catch"})
    EXPECT_GT(rules.at(rule), 0) << rule;
  for (const char* rule : {"ceks/unchanged", "deferred/unchanged", "ceks/call-by-contract"})
    EXPECT_GT(rules.at(rule), 0) << rule;
  EXPECT_FALSE(rules.contains("ceks/element-beyond"));
  EXPECT_FALSE(rules.contains("lazier/read"));
}

TEST(RandomDiff, DependsOnTheSeedAndNotOnTheThreads) {
  const auto found = [](const std::string& more) {
    return json::parse(shell("heapsum diff --random 15 --format json " + more).out);
  };
  const json first = found("--seed 5");
  EXPECT_EQ(found("--seed 5 -j 3"), first);
  EXPECT_NE(found("--seed 6").at("rules"), first.at("rules"));
}

TEST(RandomDiff, ShrinksACounterexampleToThePublishedRule) {
  for (const std::string seed : {"0", "1", "2"}) {
    const ScratchFile file("");
    const ToolRun run = shell("heapsum diff --random 1000 --published-rule --format json --seed " +
                              seed + " --counterexample " + file.name());
    ASSERT_EQ(run.exit_code, 10) << run.err;
    EXPECT_LE(lines_of(shell("cat " + file.name()).out).size(), 25U);
    const ToolRun again =
        heapsum({"diff", file.name(), "--published-rule", "--format", "json", "-j", "2"});
    EXPECT_EQ(json::parse(again.out).at("disagreement"), json::parse(run.out).at("disagreement"));
    EXPECT_EQ(heapsum({"diff", file.name(), "--accept", "unwind,arrays"}).exit_code, 0);
  }
}

TEST(RandomDiff, IsInconclusiveIfALimitKeepsProgramsFromBeingCompared) {
  const ToolRun starved = shell("heapsum diff --random 5 --max-work 1");
  EXPECT_EQ(starved.exit_code, 5);
  EXPECT_TRUE(says(starved, "too many programs were discarded")) << starved.out;
  EXPECT_EQ(shell("heapsum diff --random 1000000000 --timeout 0.1").exit_code, 5);
  EXPECT_EQ(
      heapsum_interrupted({"diff", "--random", "1000000000"}, "programs are related").exit_code,
      130);
}

TEST(RandomDiff, RefusesOptionsThatDoNotApply) {
  for (const std::string line :
       {"diff --random 0", "diff a.javalite --random 1", "diff a.javalite --seed 1",
        "diff --random 1 --scope C0=1", "diff --random 1 --entry m",
        "diff --random 1 --published-rule --right lazier", "run a.javalite --published-rule"})
    EXPECT_EQ(shell("heapsum " + line).exit_code, 1) << line;
}

}  // namespace
}  // namespace heapsum::testing::random_diff_test
