// SPDX-License-Identifier: Apache-2.0
// heapsum diff on sampled paths. The programs of `Agree` catch the mutants of the solver for aliases.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "../reading/folder.hpp"

namespace heapsum::testing::sampled_diff_test {
namespace {

using nlohmann::json;

const std::string kContains = "examples/lists/contains.javalite";

json diffed(const std::string& words, int exit_code) {
  const ToolRun run = shell("heapsum diff --format json --timeout 0 " + words);
  EXPECT_EQ(run.exit_code, exit_code) << words << "\n" << run.out << run.err;
  return json::parse(run.out);
}

class SampledPaths : public ::testing::TestWithParam<const char*> {};

TEST_P(SampledPaths, Agree) {
  const json found = diffed(
      fmt::format("proofs-tests/bench/{} --sample 100000 --max-work 1500000", GetParam()), 5);
  EXPECT_GE(found.at("sampled").at("paths"), 20);
  EXPECT_GT(found.at("sampled").at("at_bound"), 0);
}

INSTANTIATE_TEST_SUITE_P(
    Benchmarks, SampledPaths,
    ::testing::Values("one-pass/list-ascending.javalite --k 70",
                      "one-pass/list-negate.javalite --k 70", "one-pass/list-claim.javalite --k 70",
                      "one-pass/ring-count.javalite --k 70", "textbook/list-cycle.javalite --k 70",
                      "textbook/union-halving.javalite --k 6", "textbook/bst-insert.javalite --k 6",
                      "textbook/list-insertion-sort.javalite --k 3"));

TEST(SampledDiff, SamplesWhereALimitStopsTheComparisonAndStaysInconclusive) {
  const json found = diffed(kContains + " --k 20 --accept k,unwind --max-work 800000", 5);
  EXPECT_EQ(found.at("verdict"), "inconclusive");
  EXPECT_GT(found.at("sampled").at("depth"), found.at("related_k"));
  EXPECT_FALSE(diffed(kContains + " --k 2 --accept unwind", 0).contains("sampled"));
}

TEST(SampledDiff, IsRelatedOnSamplesForEachPolicy) {
  for (const char* sides :
       {"", "--sets listed", "--right lazy", "--right lazier", "--left lazier#",
        "--left lazier --right lazier#", "--scope Node=3", "--no-symbolic-null"}) {
    const json found = diffed(kContains + " --k 8 --sample 20 " + sides, 0);
    EXPECT_EQ(found.at("verdict"), "related on samples") << sides;
    EXPECT_EQ(found.at("sampled").at("paths"), 20) << sides;
  }
}

TEST(SampledDiff, ReachesTheBoundInJava) {
  const json found = diffed("examples/java/SortedList.java --entry insert --k 30 --sample 600", 0);
  EXPECT_EQ(found.at("sampled").at("depth"), 30);
}

TEST(SampledDiff, DependsOnTheSeedAndNotOnTheThreads) {
  const std::string words = kContains + " --k 20 --sample 20 --seed ";
  const json first = diffed(words + "1 -j 1", 0);
  EXPECT_EQ(diffed(words + "1 -j 3", 0), first);
  EXPECT_NE(diffed(words + "2", 0).at("pairs"), first.at("pairs"));
}

TEST(SampledDiff, KeepsItsLimitsOfWorkAndMemoryAtK200) {
  const json found =
      diffed(kContains + " --k 200 --sample 100000 --max-work 1000000 --max-memory 300M", 5);
  EXPECT_NE(found.at("reasons").dump().find("--max-work 1000000 stopped"), std::string::npos)
      << found;
  EXPECT_LT(found.at("sampled").at("work"), 1'100'000);
}

TEST(SampledDiff, FindsTheFaultOfThePublishedRuleAndShrinksK) {
  const ScratchFile program(R"((((class N ([N f] [N g]) ((bool m [N x]
      (var N y := (this $ g) in (begin (x $ f := this) ((y $ f) = this))))))) (N m)))");
  const json found = diffed(program.name() + " --k 50 --sample 300 --published-rule", 10);
  EXPECT_LE(found.at("options").at("k"), 1);
  EXPECT_TRUE(found.at("disagreement").contains("heap"));
}

TEST(SampledDiff, RaisesNoAlarmOnRandomProgramsAtK20To200) {
  const json found = diffed("--random 150 --sample 4 -j 1", 0);
  EXPECT_EQ(found.at("verdict"), "related on samples");
  EXPECT_GE(found.at("sampled").at("depth"), 20);
}

TEST(DiffHint, NamesTheBoundsToAcceptIfOnlyCutsRemain) {
  EXPECT_TRUE(ends(shell("heapsum diff --k 1 " + kContains), 5, "hint: with --accept unwind,"));
  EXPECT_FALSE(says(shell("heapsum diff --max-work 9000 " + kContains), "--accept"));
}

}  // namespace
}  // namespace heapsum::testing::sampled_diff_test
