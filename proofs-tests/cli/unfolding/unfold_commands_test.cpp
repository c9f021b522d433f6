// SPDX-License-Identifier: Apache-2.0
// `--invariant unfold` and `--keeps` in each command and format, with their bounds, limits and refusals.
#include <gtest/gtest.h>

#include "json_schema.hpp"
#include "programs.hpp"

namespace heapsum::testing::unfold_commands_test {
namespace {

using namespace unfolding;
using nlohmann::json;

ToolRun on_insert(const std::string& command, const Words& more) {
  Words words{command, kRedBlack, "--entry", "insert"};
  words.insert(words.end(), more.begin(), more.end());
  return heapsum(unfolded(words));
}

TEST(UnfoldedRun, HasThePathsOfGuard) {
  const json guarded = findings(kRedBlack, {"--entry", "insert", "--assume-method", "valid",
                                            "--invariant", "guard", "--k", "3", "--brief"});
  const json report = findings(kRedBlack, unfolded({"--entry", "insert", "--k", "3"}));
  EXPECT_EQ(report["stats"]["paths"]["complete"], guarded["stats"]["paths"]["complete"]);
  EXPECT_EQ(JsonSchema("findings.schema.json").complaint(report), "");
}

TEST(UnfoldedRun, UnwindBoundsTheMethodAndNotAFoldedSubtree) {
  const json report = run_of(kCounted + "(bool test (if ((this $ count) = 15) true else false))",
                             {"--k", "4", "--unwind", "1", "--witness"});
  EXPECT_EQ(report["paths"][0]["witness"]["objects"].size(), 16U);
  EXPECT_EQ(report["stats"]["paths"]["cut"], 0);
}

TEST(UnfoldedRun, EachFormatShowsTheFoldedCalls) {
  EXPECT_TRUE(says(
      on_insert("run", {"--k", "2"}),
      "folded   height(this.root.right, this.root, this.root.red, this.root.key, 2147483648)"));
  EXPECT_TRUE(
      says(on_insert("run", {"--k", "2", "--format", "dot"}), "folded height(this.root.right"));
  const ScratchFile page("", ".html");
  const ToolRun view = on_insert("view", {"--k", "2", "-o", page.name()});
  EXPECT_EQ(view.exit_code, 0) << view.err;
  EXPECT_TRUE(says(shell("cat " + page.name()), "Folded calls of the invariant"));
}

TEST(UnfoldedRun, TheNumberOfThreadsChangesNoByte) {
  const Words words{"run",         kRedBlack, "--entry", "insert", "--assume-method", "valid",
                    "--invariant", "unfold",  "--k",     "3",      "--witness",       "-j"};
  const auto on = [&](const char* threads) {
    Words all = words;
    all.emplace_back(threads);
    return heapsum(all).out;
  };
  EXPECT_EQ(on("1"), on("3"));
}

TEST(UnfoldedRun, ALimitOnWorkStopsItAtTheSamePathEachTime) {
  const ToolRun run = on_insert("run", {"--k", "12", "--max-work", "100000", "-q"});
  EXPECT_TRUE(says(run, "--max-work 100000 stopped the exploration")) << run.out;
  EXPECT_FALSE(says(run, "could not decide")) << run.out;
  EXPECT_EQ(on_insert("run", {"--k", "12", "--max-work", "100000", "-q"}).out, run.out);
}

TEST(UnfoldedRun, ALoopOverAListUnfolds) {
  const json report = run_of(R"((bool valid (var Node n := (this $ root) in (var int seen := 0 in
      (begin (while (n != null) (begin (seen := (seen + 1)) (n := (n $ left)))) (seen = (this $ count))))))
    (int test (if ((this $ count) > 5) 6 else (if ((this $ count) = 5) 5 else 0))))",
                             {"--k", "5"});
  EXPECT_EQ(report["options"]["invariant"], "unfold");
  EXPECT_EQ(report["stats"]["paths"]["complete"], 2);
}

TEST(UnfoldedRun, AnInvariantThatDoesNotFitIsGuardedWithTheReason) {
  const auto reason = [](const std::string& methods) {
    const json report = run_of(methods + "(bool test true)", {"--k", "1"});
    EXPECT_EQ(report["options"]["invariant"], "guard");
    return report["options"].value("why_not_unfolded", "");
  };
  EXPECT_EQ(reason("(bool valid (begin (this $ count := 0) true))"),
            "valid writes the field count at 9:25");
  EXPECT_TRUE(reason("(bool down [int n] ((n <= 0) or (this @ down (n - 1)))) (bool valid (this @ "
                     "down (this $ count)))")
                  .starts_with("down has a recursion that does not descend"));
  EXPECT_TRUE(
      reason("(bool valid (var Node n := (this $ root) in (begin (while (n != null) (begin "
             "(throw (if (n $ red) (break) else (new Exception))) (n := (n $ left)))) true)))")
          .starts_with("valid jumps out of the operand of a throw"));
}

TEST(UnfoldedRun, AStoppedRunNamesItOnlyIfTheInvariantFits) {
  const auto hint = [](const std::string& program) {
    return heapsum({"run", program, "--assume-method", "valid", "--k", "5", "--max-work", "20000",
                    "-q"})
        .err;
  };
  EXPECT_NE(hint(kRedBlack).find("--invariant unfold evaluates"), std::string::npos);
  EXPECT_NE(hint(kRedBlack).find("--k then counts the levels"), std::string::npos);
  const ScratchFile writing(
      tree_with("(bool valid (begin (this $ count := 0) (this @ is-ordered))) (bool test true)"));
  EXPECT_EQ(hint(writing.name()).find("unfold"), std::string::npos);
}

TEST(UnfoldedRun, OptionsThatCountOrRestrictObjectsAreRefused) {
  for (const Words& more : {Words{"--scope", "Node=2"},
                            {"--no-symbolic-alias"},
                            {"--mode", "lazy"},
                            {"--merge", "all"},
                            {"--sets", "listed"},
                            {"--format", "smt2"}}) {
    const ToolRun run = on_insert("run", more);
    EXPECT_EQ(run.exit_code, 1) << more[0];
    EXPECT_TRUE(says(run, "hint:")) << run.err;
  }
  EXPECT_TRUE(
      says(on_insert("diff", {"--certify"}), "a certificate cannot state the folded calls"));
  EXPECT_TRUE(says(on_insert("testgen", {}), "is for run, check, view, compare and diff"));
}

TEST(UnfoldedDiff, AgreesWithLazyInitialization) {
  const ToolRun run = on_insert("diff", {"--k", "3"});
  EXPECT_EQ(run.exit_code, 0) << run.out;
  EXPECT_TRUE(says(run, "one of 46 paths of the unfolding")) << run.out;
}

TEST(UnfoldedCompare, IsAColumn) {
  const ToolRun run = heapsum({"compare", kRedBlack, "--entry", "insert", "--assume-method",
                               "valid", "--k", "3", "--modes", "summary", "--column",
                               "unfold: summary --invariant unfold", "--format", "csv"});
  EXPECT_EQ(run.exit_code, 0) << run.err;
  const Words rows = lines_of(run.out);
  ASSERT_EQ(rows.size(), 3U) << run.out;
  EXPECT_NE(rows[1].find("finished,,331,"), std::string::npos) << rows[1];
  EXPECT_NE(rows[2].find("finished,,46,"), std::string::npos) << rows[2];
  EXPECT_NE(rows[2].find(",unfold,"), std::string::npos) << rows[2];
}

TEST(UnfoldedCheck, AVerdictFromARangeHoldsOnlyWithinTheLevels) {
  const ScratchFile file(tree_with(kCounted + "(bool test (assert ((this $ count) <= 3)))"));
  const auto at = [&](const char* k) {
    return heapsum(
               unfolded({"check", file.name(), "--entry", "test", "--k", k, "--induction", "off"}))
        .exit_code;
  };
  EXPECT_EQ(at("2"), 5);
  EXPECT_EQ(at("3"), 10);
}

TEST(Keeps, WithoutAProofTheVerdictLeadsWithASmallInputThatIsNotCovered) {
  const ToolRun run = on_insert("check", {"--keeps", "--k", "20", "--unwind", "3", "--accept",
                                          "k,unwind", "--induction", "off"});
  EXPECT_EQ(run.exit_code, 0) << run.out;
  EXPECT_TRUE(says(run, "complete paths\n  - not covered: a valid input of ")) << run.out;
  EXPECT_TRUE(says(run, "covered: the valid inputs on which insert needs at most 3")) << run.out;
  EXPECT_FALSE(says(run, "every valid input"));
}

TEST(Keeps, WorksWithEveryStrategy) {
  const ScratchFile right(tree_with(kOrdered + "(Node test (this $ root := null))"));
  const ScratchFile wrong(tree_with(
      kOrdered +
      "(int test (var Node r := (this $ root) in (if (r = null) 0 else (r $ key := 0))))"));
  for (const char* strategy : {"run", "guard", "search", "auto", "unfold"}) {
    const auto check = [&](const ScratchFile& file) {
      return heapsum({"check", file.name(), "--entry", "test", "--assume-method", "valid",
                      "--keeps", "--invariant", strategy, "--k", "2", "--accept", "k,unwind"});
    };
    EXPECT_EQ(check(right).exit_code, 0) << strategy;
    EXPECT_TRUE(says(check(wrong), "error: invariant failure")) << strategy;
  }
  EXPECT_TRUE(says(heapsum({"check", right.name(), "--keeps", "--k", "2"}), "assuming Tree.valid"));
}

}  // namespace
}  // namespace heapsum::testing::unfold_commands_test
