// SPDX-License-Identifier: Apache-2.0
// A JVM judges the verdicts of `check` and `equiv` on generated programs (tools/judge).
#include <regex>
#include <string>

#include <gtest/gtest.h>

#include "java/java_tools.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::judge_test {
namespace {

ToolRun run_judge(const std::string& arguments) {
  return shell("python3 -B tools/judge/judge.py " + arguments);
}

/// Returns the number in front of `words` in the summary, or -1.
int count_of(const ToolRun& run, const std::string& words) {
  std::smatch match;
  const std::regex count("judge:.*[ (](\\d+) " + words);
  return std::regex_search(run.out, match, count) ? std::stoi(match[1]) : -1;
}

TEST(JvmJudge, WhatFailsOnAJvmIsNeverSafeAndProvedFactsHold) {
  HS_NEEDS_JDK();
  const ToolRun run = run_judge("--binary heapsum --mode check --seed 26 --programs 25 --shrink 1");
  EXPECT_EQ(run.exit_code, 0) << run.out << run.err;
  EXPECT_EQ(count_of(run, "refused"), 0) << run.out;
  EXPECT_EQ(count_of(run, "not evaluated"), 0) << run.out;
  EXPECT_GE(count_of(run, "failing methods"), 80);
  EXPECT_GE(count_of(run, "safe methods"), 170);
  EXPECT_GE(count_of(run, "proved facts"), 20);
}

TEST(JvmJudge, APrivateObjectThatFailsForItsCallerIsNeverSafe) {
  HS_NEEDS_JDK();
  const ToolRun run = run_judge("--binary heapsum --mode exposure --seed 1 --programs 24");
  EXPECT_EQ(run.exit_code, 0) << run.out << run.err;
  EXPECT_EQ(count_of(run, "refused"), 0) << run.out;
  EXPECT_GE(count_of(run, "fail on the JVM"), 8);
  EXPECT_GE(count_of(run, "pass,"), 8);
}

TEST(JvmJudge, AClauseThatFailsOnAJvmNeverPasses) {
  HS_NEEDS_JDK();
  const ToolRun run = run_judge("--binary heapsum --contracts --seed 1 --programs 4 --shrink 1");
  EXPECT_EQ(run.exit_code, 0) << run.out << run.err;
  EXPECT_EQ(count_of(run, "refused"), 0) << run.out;
  EXPECT_GE(count_of(run, "failing methods"), 7);
  EXPECT_GE(count_of(run, "safe methods"), 8);
}

TEST(JvmJudge, VersionsThatDifferOnAJvmAreNeverEquivalent) {
  HS_NEEDS_JDK();
  const ToolRun run = run_judge("--binary heapsum --mode equiv --seed 3 --programs 6 --shrink 1");
  EXPECT_EQ(run.exit_code, 0) << run.out << run.err;
  EXPECT_EQ(count_of(run, "refused"), 0) << run.out;
  EXPECT_GE(count_of(run, "called different"), 5);
  EXPECT_GE(count_of(run, "called equivalent"), 1);
}

TEST(JvmJudge, WhatFailsOnStringsBoxesAndMapsIsNeverSafe) {
  HS_NEEDS_JDK();
  const ToolRun run =
      run_judge("--binary heapsum --mode library --seed 10 --programs 5 --shrink 1");
  EXPECT_EQ(run.exit_code, 0) << run.out << run.err;
  EXPECT_EQ(count_of(run, "refused"), 0) << run.out;
  EXPECT_EQ(count_of(run, "not evaluated"), 0) << run.out;
  EXPECT_GE(count_of(run, "failing methods"), 12);
}

TEST(JvmJudge, AFailureOnAValueThatTheJdkReturnsIsNeverSafe) {
  HS_NEEDS_JDK();
  const ToolRun run = run_judge("--binary heapsum --mode jdk --seed 1 --programs 2 --shrink 1");
  EXPECT_EQ(run.exit_code, 0) << run.out << run.err;
  EXPECT_EQ(count_of(run, "refused"), 0) << run.out;
  EXPECT_GE(count_of(run, "failing methods"), 12);
  EXPECT_GE(count_of(run, "JDK methods"), 24);
}

TEST(JvmJudge, ExpectsNoVerdictOnAFailingConstructorThatIncludeLeavesOut) {
  HS_NEEDS_JDK();
  const ToolRun run = run_judge("--binary heapsum --seed 152626659 --programs 1 --shrink 1");
  EXPECT_EQ(run.exit_code, 0) << run.out << run.err;
  EXPECT_GE(count_of(run, "failing methods"), 1);
  EXPECT_GE(count_of(run, "JDK methods"), 1);
}

TEST(JvmJudge, FindsTheWrongClaimsOfACheckerThatBelievesEverything) {
  HS_NEEDS_JDK();
  const ToolRun run = run_judge(
      "--binary proofs-tests/java/judge/credulous.py --mode check --seed 238 --programs 15 "
      "--shrink 1");
  EXPECT_EQ(run.exit_code, 1) << run.out << run.err;
  for (const char* words :
       {"shrunk: safe: p.App.", "shrunk: unlisted: ", "shrunk: fact: ", "fact: invariant of p.App",
        "fact: static-invariant of p.App", "fact: immutable of p.App",
        "cannot evaluate the invariant of p.App: this is not Java"})
    EXPECT_TRUE(says(run, words)) << words << '\n' << run.out;
}

}  // namespace
}  // namespace heapsum::testing::judge_test
