// SPDX-License-Identifier: Apache-2.0
// Long paths and simple sums end within little counted work. The counts of paths are those of lazy initialization's flows.
#include <algorithm>
#include <filesystem>

#include <gtest/gtest.h>

#include "tool_run.hpp"

namespace heapsum::testing::cliffs_test {
namespace {

const std::string kLoops = "proofs-tests/bench/one-pass/";

ToolRun within(const std::string& work, std::vector<std::string> words) {
  words.insert(words.begin(), "run");
  words.insert(words.end(), {"-q", "--max-work", work});
  return heapsum(words);
}

TEST(Cliffs, EachOnePassLoopEndsOnThreeHundredNodes) {
  int loops = 0;
  for (const auto& file : std::filesystem::directory_iterator(root() / kLoops)) {
    const ToolRun run =
        within("400000", {file.path().string(), "--k", "300", "--max-array-length", "300"});
    EXPECT_TRUE(says(run, "complete paths")) << file.path();
    EXPECT_FALSE(says(run, "INCOMPLETE")) << file.path() << run.out;
    ++loops;
  }
  EXPECT_EQ(loops, 30);
}

TEST(Cliffs, AMarkingLoopEndsOnEachNodeByNullOrByAMark) {
  const ToolRun run = within("100000", {kLoops + "tree-mark-spine.javalite", "--k", "200"});
  EXPECT_TRUE(says(run, "403 complete paths (403 returned)")) << run.out;
}

TEST(Cliffs, WithoutAliasesAReadSkipsAllWritesAtOnce) {
  const ToolRun run = within("400000", {kLoops + "tree-grow-sizes.javalite", "--k", "4005",
                                        "--unwind", "4000", "--no-symbolic-alias"});
  EXPECT_TRUE(says(run, "8001 complete paths (8001 returned), 1 cut")) << run.out;
}

TEST(Cliffs, AStepAfterThousandsOfWritesCostsLittle) {
  const ScratchFile program(
      "(((class N ([N next] [N owner]) ((N m (var N n := this in (var int i := 0 in (begin"
      " (while (i < 8000) (begin (n $ owner := this) (n := (n $ next)) (assume (n != null)) (i := "
      "(i + 1))))"
      " n))))))) (N m))");
  const ToolRun run = within("400000", {program.name(), "--k", "8001", "--unwind", "8001"});
  EXPECT_TRUE(says(run, "1 complete path (1 returned)")) << run.out;
  EXPECT_FALSE(says(run, "INCOMPLETE")) << run.out;
}

TEST(Cliffs, AWalkAroundACycleStatesItsAliasAndThenSweepsNoCases) {
  const std::string tree = "proofs-tests/bench/textbook/bst-insert.javalite";
  const auto run = [&](const char* unwind, const char* jobs) {
    return findings(tree, {"--k", "1", "--unwind", unwind, "-j", jobs});
  };
  const auto few = run("10", "1"), many = run("100", "1");
  EXPECT_EQ(few["stats"]["queries"]["cases"], many["stats"]["queries"]["cases"]);
  EXPECT_EQ(many["paths"], run("100", "2")["paths"]);
  // Without the alias, the printed tests would also hold of a longer input that takes another path.
  EXPECT_TRUE(says(heapsum({"run", tree, "--k", "1", "--unwind", "100"}), ".left = this.root\n"));
  for (const auto& path : many["paths"])
    EXPECT_EQ(std::ranges::count(path["condition"], "true"), 0) << path["condition"];
}

TEST(Cliffs, ARunningDifferenceNeedsNoZ3AtTheBound) {
  const ScratchFile program(
      "(((class Lot ([int size] [Lot next]) ((int take [int n] (var Lot l := this in (begin"
      " (while ((n > 0) and (l != null)) (if ((l $ size) <= n)"
      " (begin (n := (n - (l $ size))) (l $ size := 0) (l := (l $ next)) 0)"
      " else (begin (l $ size := ((l $ size) - n)) (n := 0)))) n)))))) (Lot take))");
  const ToolRun run = within("200000", {program.name(), "--k", "32", "--unwind", "34", "--stats"});
  EXPECT_FALSE(says(run, "INCOMPLETE")) << run.out;
  EXPECT_FALSE(says(run, "z3")) << run.out;
}

TEST(Cliffs, CasesThatOutgrowTheirFirstMemoryAreStillSplit) {
  const ToolRun run =
      within("2500000", {"proofs-tests/bench/textbook/ring-josephus.javalite", "--k", "180"});
  EXPECT_TRUE(says(run, "362 complete paths")) << run.out;
  EXPECT_FALSE(says(run, "INCOMPLETE")) << run.out;
}

TEST(Cliffs, ClaimsAboutCompareToNeverFail) {
  for (const char* claim : {"opposite", "additive"}) {
    const ToolRun run =
        within("400000", {"proofs-tests/bench/numbers/Comparisons.java", "--entry", claim});
    EXPECT_TRUE(says(run, "complete paths")) << run.out;
    for (const char* unwanted : {"INCOMPLETE", "assertion", "undecided"})
      EXPECT_FALSE(says(run, unwanted)) << claim << run.out;
  }
}

TEST(Cliffs, StatisticsCountTheCaseSplitsByKind) {
  const ToolRun run =
      heapsum({"run", kLoops + "tree-mark-spine.javalite", "--k", "5", "-q", "--stats"});
  EXPECT_TRUE(says(run, "case splits, by kind")) << run.out;
  EXPECT_TRUE(says(run, "read over write")) << run.out;
  EXPECT_FALSE(
      says(heapsum({"run", kLoops + "list-length.javalite", "-q", "--stats", "--mode", "lazy"}),
           "case splits"));
}

}  // namespace
}  // namespace heapsum::testing::cliffs_test
