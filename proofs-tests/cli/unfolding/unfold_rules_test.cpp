// SPDX-License-Identifier: Apache-2.0
// The cases of the rules of unfolding, whose cards are in the rule book. Each suite has the name of its rule.
#include <algorithm>
#include <fstream>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "java/java_tools.hpp"
#include "programs.hpp"

namespace heapsum::testing::unfold_rules_test {
namespace {

using namespace unfolding;
using nlohmann::json;

int count_of(const json& report, const char* what) {
  return report["stats"]["unfolding"][what].get<int>();
}

Words results_of(const json& report) {
  Words all;
  for (const json& path : report["paths"])
    all.push_back(path.value("value", path["outcome"].get<std::string>()));
  return all;
}

const Words kOnlyFalse{"false"}, kBoth{"true", "false"};

TEST(UnfoldWait, ASubtreeThatTheMethodLeavesAloneIsOneFoldedCall) {
  const json report = run_of(kOrdered + "(bool test true)", {"--k", "9"});
  ASSERT_EQ(report["paths"].size(), 1U);
  EXPECT_EQ(
      report["paths"][0]["folded"],
      json::parse(R"([{"method": "ordered", "arguments": ["this.root", "-4294967296", "4294967296"],
    "guard": "true", "result": "true", "levels": 9, "heap": "input"}])"));
  EXPECT_EQ(count_of(report, "unfolded_calls"), 0);
}

TEST(UnfoldWait, NoCallIsMadeBeyondTheLevels) {
  const std::string deep = kOrdered +
                           "(bool test (if (((this $ root) != null) and (((this $ root) $ left) != "
                           "null)) true else false))";
  EXPECT_EQ(results_of(run_of(deep, {"--k", "1"})), (Words{"false", "false"}));
  EXPECT_EQ(results_of(run_of(deep, {"--k", "2"})).size(), 3U);
}

TEST(UnfoldWake, AReadUnfoldsTheCallsOfItsObjectAndNoOthers) {
  const json report =
      run_of(kCounted + "(int test (if ((this $ root) = null) 0 else ((this $ root) $ key)))",
             {"--k", "9"});
  EXPECT_FALSE(report["paths"][0].contains("folded"));
  EXPECT_EQ(report["paths"][1]["folded"].size(), 4U);  // two passes on two children
}

TEST(UnfoldWake, ATestForNullUnfoldsNothing) {
  const json report = run_of(kOrdered + "(bool test ((this $ root) = null))", {"--k", "9"});
  EXPECT_EQ(report["paths"][1]["folded"][0]["arguments"][0], "this.root");
}

TEST(UnfoldUnfold, TheEquationIsAboutTheInputAndNotAboutTheChangedHeap) {
  const std::string methods = kOrdered + R"((bool test
    (var Node r := (this $ root) in
      (if ((r = null) or ((r $ left) = null)) false
        else (var int old := (r $ key) in (begin (r $ key := 0) (if (((r $ left) $ key) < 0) false else (if (((r $ left) $ key) < old) true else (assert false)))))))))";
  const Words results = results_of(run_of(methods, {"--k", "3"}));
  EXPECT_EQ(std::ranges::count(results, "true"), 1);
  EXPECT_EQ(std::ranges::count(results, "assertion failure"), 0);
}

TEST(UnfoldUnfold, AnErrorMakesTheInputInvalidAlsoUnderANegation) {
  const std::string methods =
      R"((bool bad [Node n] ((n != null) and ((((n $ item) $ weight) < 0) or (this @ bad (n $ left)))))
    (bool valid (not (this @ bad (this $ root))))
    (bool test (if ((this $ root) = null) false else (((this $ root) $ item) = null))))";
  EXPECT_EQ(results_of(run_of(methods, {"--k", "3"})), (Words{"false", "false"}));
}

TEST(UnfoldIdentify, TheParentOfAChildIsTheNodeItself) {
  const std::string methods = kLinked + R"((bool test
    (var Node r := (this $ root) in (if ((r = null) or ((r $ left) = null)) false else ((((r $ left) $ up) $ right) = null)))))";
  const json report = run_of(methods, {"--k", "3"});
  EXPECT_EQ(report["paths"][2]["condition"].back(), "this.root.right = null");
  EXPECT_EQ(count_of(report, "refuted"), 0);
}

TEST(UnfoldIdentify, AFieldThatTheInvariantDoesNotCompareMayBeAnything) {
  const std::string methods = kOrdered + R"((bool test
    (var Node r := (this $ root) in (if ((r = null) or ((r $ left) = null)) false else (((r $ left) $ up) = r)))))";
  EXPECT_EQ(results_of(run_of(methods, {"--k", "3"})), (Words{"false", "false", "true", "false"}));
}

TEST(UnfoldPrune, TheRangeOfAResultIsExactlyThatOfItsLevels) {
  const auto above = [](const std::string& most) {
    return run_of(kCounted + "(bool test (if ((this $ count) > " + most + ") true else false))",
                  {"--k", "3"});
  };
  EXPECT_EQ(results_of(above("6")), kBoth);
  EXPECT_EQ(results_of(above("7")), kOnlyFalse);
  EXPECT_EQ(count_of(above("7"), "refuted"), 0);
}

TEST(UnfoldPrune, ASumThatOverflowsKeepsItsNegativeValues) {
  const std::string methods =
      R"((int total [Node n] (if (n = null) 0 else ((this @ total (n $ left)) + 1073741824)))
    (bool valid ((this @ total (this $ root)) = (this $ count)))
    (bool test (if ((this $ count) < 0) true else false)))";
  EXPECT_EQ(results_of(run_of(methods, {"--k", "1"})), kOnlyFalse);
  EXPECT_EQ(results_of(run_of(methods, {"--k", "2"})), kBoth);
}

TEST(UnfoldPrune, AClampOfTheProgramIsNoOverflow) {
  const std::string methods =
      R"((int clamp [int x] (if (x <= 100) (if (0 <= x) x else 0) else 100))
    (bool sized [Node n] ((n = null) or (and ((n $ key) >= 0) ((n $ key) < 1000)
      ((n $ size) = ((this @ clamp ((n $ key) + 1)) >> 0)) (this @ sized (n $ left)))))
    (bool valid (this @ sized (this $ root)))
    (bool test (if ((this @ size-of (this $ root)) > 100) true else false)))";
  EXPECT_EQ(results_of(run_of(methods, {"--k", "2"})), (Words{"false", "false"}));
}

TEST(UnfoldPrune, AShiftByAnArgumentMayOverflow) {
  const auto results = [](const std::string& operation, const std::string& argument) {
    const std::string methods = fmt::format(
        R"((bool clear [Node n] [int d] ((n = null) or ((((n $ key) {} d) = 0) and (this @ clear (n $ left) d))))
      (bool valid (this @ clear (this $ root) {}))
      (bool test (if (((this $ root) != null) and (((this $ root) $ key) != 0)) true else false)))",
        operation, argument);
    return results_of(run_of(methods, {"--k", "2"}));
  };
  EXPECT_EQ(std::ranges::count(results("<<", "4"), "true"), 1);
  EXPECT_EQ(std::ranges::count(results("*", "16"), "true"), 1);
  EXPECT_EQ(std::ranges::count(results("<<", "0"), "true"), 0);
  EXPECT_EQ(std::ranges::count(results("+", "0"), "true"), 0);
}

/// The invariant fixes the key, so a wrong operator leaves the input of lazy initialization without a path.
TEST(UnfoldUnfold, EachOperatorIsThatOfTheMachineOnConstantsAndOnFields) {
  const Words numbers{"-2147483648", "-9", "-1", "1", "7", "33", "2147483647"};
  for (const std::string op : {"+", "-", "*", "/", "%", "&", "|", "^", "<<", ">>", ">>>"}) {
    std::string sum = "0";
    const auto add = [&](const std::string& a, const std::string& b) {
      sum = fmt::format("(({} * 3) + (this @ apply {} {}))", sum, a, b);
    };
    for (const std::string& a : numbers)
      for (const std::string& b : numbers) add(a, b);
    const ScratchFile file(tree_with(fmt::format(
        R"((int apply [int a] [int b] (a {0} b))
      (bool fixed [Node n] ((n = null) or (and ((n $ size) = -9) ((n $ key) = {1})
        ((this $ count) = ((this @ apply (n $ size) {2}) + (this @ apply {2} (n $ size)))) (this @ fixed (n $ left)))))
      (bool valid (this @ fixed (this $ root)))
      (int test (if ((this $ root) = null) 0 else ((this $ root) $ key))))",
        op, sum, op == "&" ? "7" : "-1")));
    const ToolRun run = heapsum(unfolded({"diff", file.name(), "--k", "1"}));
    EXPECT_TRUE(says(run, "one of 2 paths of the unfolding")) << op << run.out << run.err;
    EXPECT_EQ(run.exit_code, 0) << op;
  }
}

TEST(UnfoldConfirm, LemmasFromAFewCompletionsConfirmAllOtherPaths) {
  const json report = findings(kRedBlack, unfolded({"--entry", "insert", "--k", "4", "--brief"}));
  EXPECT_EQ(count_of(report, "confirmed"), 134);
  EXPECT_LT(count_of(report, "completed"), 10);
}

/// The first path teaches that a subtree of three nodes exists. That lemma must not apply where the keys have no room.
TEST(UnfoldConfirm, ALemmaKeepsTheRoomThatItsKeysNeed) {
  const std::string methods =
      R"((int nodes [Node n] (if (n = null) 0 else (((this @ nodes (n $ left)) + (this @ nodes (n $ right))) + 1)))
    (bool valid ((this @ ordered (this $ root) 0L ((long (this $ count)) + 1L)) and ((this @ nodes (this $ root)) = 3)))
    (int test (if ((this $ count) > 9) 10 else (if ((this $ count) > 2) 3 else 2))))";
  const json report = run_of(methods, {"--k", "2"});
  EXPECT_EQ(results_of(report), (Words{"10", "3"}));
  EXPECT_EQ(count_of(report, "refuted"), 1);
}

TEST(UnfoldConfirm, ALemmaDoesNotApplyToARootWhoseLinksAParameterHasRead) {
  const std::string methods =
      R"((int nodes [Node n] (if (n = null) 0 else ((this @ nodes (n $ left)) + 1)))
    (bool valid ((this @ nodes (this $ root)) = 2))
    (int test [Node p] (if (p = null) 0 else (if ((p $ left) != null) 1 else (begin (p $ up := p) (var Node r := (this $ mark) in (if (r = p) 2 else 3)))))))";
  const std::string marked =
      R"((int nodes [Node n] (if (n = null) 0 else ((this @ nodes (n $ left)) + 1)))
    (bool valid (((this $ mark) = (this $ root)) and ((this @ nodes (this $ root)) = 2))))" +
      methods.substr(methods.find("(int test"));
  EXPECT_EQ(results_of(run_of(methods, {"--k", "2"})), (Words{"0", "2", "3", "1"}));
  EXPECT_EQ(results_of(run_of(marked, {"--k", "2"})), (Words{"0", "3", "1"}));
}

TEST(UnfoldComplete, AFieldThatPointsIntoAFoldedSubtreeGetsWhatTheInvariantSaysThere) {
  const std::string methods =
      R"((bool ends [Node n] (if ((n $ left) = null) (n = (this $ mark)) else (this @ ends (n $ left))))
    (bool valid (this @ ends (this $ root)))
    (bool test (((this $ mark) $ left) != null)))";
  const json report = run_of(methods, {"--k", "4"});
  EXPECT_EQ(results_of(report), kOnlyFalse);
  EXPECT_EQ(count_of(report, "refuted"), 2);
}

TEST(UnfoldComplete, APathWithoutAnEndOfItsSearchIsUncertain) {
  const std::string methods =
      R"((bool ends [Node n] (if ((n $ left) = null) (n = (this $ mark)) else (this @ ends (n $ left))))
    (bool valid (this @ ends (this $ root)))
    (bool test ((this $ mark) = null)))";
  const json report = run_of(methods, {"--k", "none"});
  EXPECT_EQ(results_of(report), kBoth);
  EXPECT_EQ(report["paths"][0]["certain"], false);
  EXPECT_EQ(report["paths"][1]["certain"], true);
}

/// Runs `body` on the root r and its left child l, if they exist.
std::string on_two(const std::string& body) {
  return "(bool test [Node p] (var Node r := (this $ root) in (if ((r = null) or ((r $ left) = "
         "null)) false else (var Node l := (r $ left) in (begin " +
         body + " true)))))";
}

const Words kDeep{"--k", "20"};
const std::string kRotation = "(r $ left := (l $ right)) (l $ right := r) (this $ root := l)";

TEST(UnfoldRecheck, ARotationKeepsTheOrderOfTwentyLevels) {
  const ToolRun run = keeps_of(kOrdered + on_two(kRotation), kDeep);
  EXPECT_EQ(run.exit_code, 0) << run.out;
  EXPECT_TRUE(says(run, "3 complete paths")) << run.out;
}

TEST(UnfoldRecheck, AnErrorOnTheChangedHeapIsAFailureAtItsOwnLocation) {
  const ToolRun run = keeps_of(
      R"((bool weighed [Node n] ((n = null) or ((((n $ item) $ weight) >= 0) and (this @ weighed (n $ left)))))
    (bool valid (this @ weighed (this $ root))))" +
          on_two("(l $ item := null)"),
      {"--k", "3"});
  EXPECT_EQ(run.exit_code, 10);
  EXPECT_TRUE(says(run, ":9:46: ((n $ item) $ weight) fails on n3")) << run.out;
}

TEST(UnfoldReopen, AWrongRotationBreaksTheOrder) {
  const ToolRun run = keeps_of(
      kOrdered + on_two("(r $ left := (l $ left)) (l $ right := r) (this $ root := l)"), kDeep);
  EXPECT_EQ(run.exit_code, 10);
  EXPECT_TRUE(says(run, "invariant failure")) << run.out;
}

TEST(UnfoldReopen, ACallThatNeverEndsIsNoPass) {
  const ToolRun run = keeps_of(
      R"((bool walk [Node n] ((n = null) or (var bool rest := (this @ walk (n $ left)) in true)))
    (bool valid (this @ walk (this $ root))))" +
          on_two("(l $ left := r)"),
      {"--k", "3"});
  EXPECT_EQ(run.exit_code, 10) << run.out;
  EXPECT_TRUE(says(run, "the invariant never returns")) << run.out;
}

TEST(UnfoldSeparate, AWriteThroughAParameterMayLieInsideAnOrderedSubtree) {
  EXPECT_EQ(
      keeps_of(
          kOrdered +
              on_two(
                  "(if ((p != null) and ((p != r) and (p != l))) (p $ key := (r $ key)) else 0)"),
          {"--k", "3"})
          .exit_code,
      10);
}

TEST(UnfoldSeparate, AKeyEqualToABoundMayLieInsideIfTheOrderIsWeak) {
  const std::string weak = R"((bool weak [Node n] [int low] [int high]
      ((n = null) or (and (low <= (n $ key)) ((n $ key) <= high) ((n $ size) = 0)
        (this @ weak (n $ left) low (n $ key)) (this @ weak (n $ right) (n $ key) high))))
    (bool valid (this @ weak (this $ root) 0 9)))";
  const std::string write =
      "(if (and (p != null) (p != r) (p != l) (p != (l $ left)) (p != (l $ right)) ((r $ right) = "
      "null) ((p $ key) = (r $ key))) (p $ size := 1) else 0)";
  EXPECT_EQ(keeps_of(weak + on_two(write), {"--k", "4"}).exit_code, 10);
}

TEST(UnfoldSeparate, ParentsTellSubtreesApartWithoutKeys) {
  EXPECT_EQ(
      keeps_of(kLinked + on_two("(r $ left := (r $ right)) (r $ right := l)"), kDeep).exit_code, 0);
}

TEST(UnfoldSeparate, AFieldThatIsNoParentTellsNothingApart) {
  const std::string unlinked =
      R"((bool plain [Node n] ((n = null) or (and ((n $ up) = null) ((n $ size) = 0) (this @ plain (n $ left)))))
    (bool valid (this @ plain (this $ root))))";
  const std::string write =
      "(if (and (p != null) (p != r) (p != l) (p != (l $ left)) ((l $ left) != null) (p != ((l $ "
      "left) $ left)) (((l $ left) $ left) != null)) (p $ size := 1) else 0)";
  EXPECT_EQ(keeps_of(unlinked + on_two(write), {"--k", "7"}).exit_code, 10);
}

/// Its colour tells the parameter from the root's child, and only a parent could tell it from the grandchild.
TEST(UnfoldSeparate, AnObjectThatIsNotTheRootMayLieBelowIt) {
  const std::string methods = R"((bool striped [Node n] [bool red]
      ((n = null) or (and ((n $ red) = red) ((n $ up) = null) ((n $ size) = 0) (this @ striped (n $ left) (not red)))))
    (bool valid (this @ striped (this $ root) false))
    (int test [Node p]
      (if (and (p != null) (p != (this $ root)) (not (p $ red)) ((p $ up) = null)) (p $ size := 1) else 0)))";
  // Two levels have no grandchild. The parameter may still be the root of another tree.
  const ToolRun shallow = keeps_of(methods, {"--k", "2"});
  EXPECT_EQ(shallow.exit_code, 5);
  EXPECT_TRUE(shallow.out.contains("it writes size of p, which may be a part of a further object"))
      << shallow.out;
  EXPECT_FALSE(shallow.out.contains("undecided")) << shallow.out;
  EXPECT_EQ(keeps_of(methods, {"--k", "3"}).exit_code, 10);
}

TEST(UnfoldSeparate, AnElementOfAnyArrayMayLieInside) {
  const auto writing = [](const std::string& parameters, const std::string& other,
                          const std::string& element, const std::string& write) {
    const ScratchFile file(tree_with(
        kOrdered +
        fmt::format("(int test {} (if (and (a != null) ((a $ length) = 1) ((a at 0) != null) {})"
                    " (var Node p := {} in (if (p = null) 0 else {})) else 0))",
                    parameters, other, element, write)));
    return heapsum(unfolded({"check", file.name(), "--entry", "test", "--keeps", "--k", "3",
                             "--accept", "k,unwind,arrays", "--induction", "off"}))
        .exit_code;
  };
  const std::string two = "[(array Item) a] [(array Node) b]",
                    has_one = "(b != null) ((b $ length) = 1)";
  EXPECT_EQ(writing(two, has_one, "(b at 0)", "(p $ key := 0)"), 10);
  EXPECT_EQ(writing(two, has_one, "(b at 0)", "(p $ size := 0)"), 0);
  const std::string nested = "[(array (array Node)) a]", has_row = "(((a at 0) $ length) = 1)";
  EXPECT_EQ(writing(nested, has_row, "((a at 0) at 0)", "(p $ key := 0)"), 10);
  EXPECT_EQ(writing(nested, has_row, "((a at 0) at 0)", "(p $ size := 0)"), 0);
}

TEST(UnfoldRecheck, TheChangedHeapMayHaveWhatNoInputHas) {
  const auto keeps = [](const std::string& test, const std::string& write) {
    const ScratchFile file(fmt::format(
        R"((((class Base () ()) (class Rolls extends Base :stream ([int v]) ())
      (class Node ([Node left] [Object any] [bool seen :ghost]) ())
      (class Tree ([Node root] [Rolls rolls])
        ((bool fine [Node n] ((n = null) or ({} and (this @ fine (n $ left)))))
         (bool valid (this @ fine (this $ root)))
         (bool test (var Node r := (this $ root) in (if (r = null) false else (begin {} true)))))))
      (Tree test)))",
        test, write));
    return heapsum(unfolded(
        {"check", file.name(), "--entry", "test", "--keeps", "--k", "2", "--accept", "k,unwind"}));
  };
  const std::string no_base = "(not ((n $ any) instanceof Base))";
  EXPECT_EQ(keeps(no_base, "(r $ any := (this $ rolls))").exit_code, 10);
  EXPECT_EQ(keeps(no_base, "(r $ any := r)").exit_code, 0);
  const ToolRun ghost =
      keeps("((not (n $ seen)) or (((n $ left) $ any) = null))", "(r $ seen := true)");
  EXPECT_EQ(ghost.exit_code, 10);
  EXPECT_TRUE(says(ghost, "reads the ghost field seen")) << ghost.out;
}

TEST(UnfoldWake, AFieldMayHoldAnObjectThatOnlyTheInvariantHasRead) {
  const auto keeps = [](const std::string& node, const std::string& write) {
    const ScratchFile file(fmt::format(
        R"((((class Node :never-as (Object) ([int key] [int size] [Node left]) ())
      (class Tree ([Node root] [Object last])
        ((bool fine [Node n] ((n = null) or (((n $ key) >= 0) and (this @ fine (n $ left)))))
         (bool valid (this @ fine (this $ root)))
         (int test (var Object o := (this $ last) in
           (if (and (o != null) ((this $ root) != null) (o = {0})) (var Node r := {0} in {1}) else 0))))))
      (Tree test)))",
        node, write));
    return heapsum(unfolded({"check", file.name(), "--entry", "test", "--keeps", "--k", "2",
                             "--accept", "k,unwind"}))
        .exit_code;
  };
  for (const char* node : {"(this $ root)", "((this $ root) $ left)"}) {
    EXPECT_EQ(keeps(node, "(r $ key := -1)"), 10) << node;
    EXPECT_EQ(keeps(node, "(r $ size := -1)"), 0) << node;
  }
}

TEST(UnfoldRecheck, NoGhostFieldHidesAFault) {
  const auto keeps = [](const std::string& body) {
    const ScratchFile file(fmt::format(
        R"((((class Rolls :stream ([int v]) ())
      (class Node ([int key] [Node left] [Node link] [bool seen :ghost] [Rolls g :ghost]) ())
      (class Tree ([Node root] [Rolls rolls])
        ((bool fine :library [Node n]
           ((n = null) or (and ((n $ key) >= 0) ((not (n $ seen)) or ((n $ link) != n)) (this @ fine (n $ left)))))
         (bool valid (this @ fine (this $ root)))
         (bool test [Node p] (var Node r := (this $ root) in (if ((r = null) or (p = null)) false else (begin {} true)))))))
      (Tree test)))",
        body));
    return heapsum(unfolded({"check", file.name(), "--entry", "test", "--keeps", "--k", "2",
                             "--accept", "k,unwind", "--induction", "off"}))
        .exit_code;
  };
  EXPECT_EQ(keeps("(p $ g := (this $ rolls)) (if ((r $ g) = null) (r $ key := -1) else 0)"), 10);
  EXPECT_EQ(keeps("(p $ g := (this $ rolls))"), 0);
  EXPECT_EQ(keeps("(r := (new Node)) (r $ seen := true) (r $ link := r) (this $ root := r)"), 10);
}

TEST(UnfoldMatch, ABoundMayWidenButNotNarrow) {
  const auto moved = [](const std::string& step) {
    return keeps_of(kOrdered + on_two("(if (and ((r $ right) = null) ((r $ key) < 99) (((l $ key) "
                                      "+ 1) < (r $ key))) (r $ key := ((r $ key) " +
                                      step + " 1)) else 0)"),
                    kDeep);
  };
  EXPECT_EQ(moved("+").exit_code, 0);
  EXPECT_EQ(moved("-").exit_code, 10);
}

TEST(UnfoldMatch, WhatTheEndOfTheRecursionReadsMustNotChange) {
  const std::string depth = R"((bool even [Node n] [int above]
      (if (n = null) (above = (this $ count)) else ((this @ even (n $ left) (above + 1)) and (this @ even (n $ right) (above + 1)))))
    (bool valid (this @ even (this $ root) 0)))";
  EXPECT_EQ(keeps_of(depth + "(int test (if ((this $ count) > 2) (this $ count := 2) else 0))",
                     {"--k", "3"})
                .exit_code,
            10);
  EXPECT_EQ(keeps_of(depth + "(Node test (this $ mark := null))", kDeep).exit_code, 0);
}

TEST(UnfoldMatch, AnObjectBehindAnotherFieldMayBeSharedWithAnySubtree) {
  const std::string weighed =
      R"((bool weighed [Node n] ((n = null) or (and (((n $ item) $ weight) = 0) (this @ weighed (n $ left)))))
    (bool valid ((this @ is-ordered) and (this @ weighed (this $ root)))))";
  const std::string write =
      "(var Item old := (r $ item) in (if (old != (l $ item)) (begin (r $ item := (new Item)) (old "
      "$ weight := 1)) else 0))";
  EXPECT_EQ(keeps_of(weighed + on_two(write), {"--k", "5"}).exit_code, 10);
}

const std::string kUnordered =
    R"((bool plain [Node n] ((n = null) or (and ((n $ size) = 0) (this @ plain (n $ left)) (this @ plain (n $ right)))))
    (bool valid (this @ plain (this $ root))))";
const Words kDeepTree{"--k", "20", "--assume-tree"};

TEST(UnfoldTree, AWriteBesideASubtreeOfATreeLeavesItFolded) {
  const ToolRun run = keeps_of(kUnordered + on_two(kRotation), kDeepTree);
  EXPECT_EQ(run.exit_code, 0) << run.out;
}

TEST(UnfoldTree, AParameterMayStillLieInsideASubtree) {
  const std::string write = "(if (and (p != null) (p != r) (p != l)) (p $ size := 1) else 0)";
  EXPECT_EQ(keeps_of(kUnordered + on_two(write), {"--k", "3", "--assume-tree"}).exit_code, 10);
}

TEST(UnfoldShape, ASubtreeMayMoveButMustNotBeLinkedTwice) {
  const std::string link = "(r $ right := (l $ left))";
  EXPECT_EQ(keeps_of(kUnordered + on_two(link + " (l $ left := null)"), kDeepTree).exit_code, 0);
  const ToolRun twice = keeps_of(kUnordered + on_two(link), kDeepTree);
  EXPECT_EQ(twice.exit_code, 10);
  EXPECT_TRUE(says(twice, "--assume-tree after")) << twice.out;
}

/// The search alone, on a class of the review of implied invariants.
ToolRun search_of(const std::string& file, const std::string& entry) {
  return heapsum(unfolded({"check", "proofs-tests/cli/any_size/review/implied/" + file, "--entry",
                           entry, "--keeps", "--k", "3", "--accept", "k,unwind,arrays",
                           "--induction", "off", "--timeout", "0"}));
}

TEST(UnfoldBound, ANodeThatIsHandedDownHasAKey) {
  HS_NEEDS_JDK();
  const ToolRun sound = search_of("Fences.java", "removeRoot");
  EXPECT_EQ(sound.exit_code, 0) << sound.out;
  EXPECT_TRUE(says(sound, "invariant by unfold")) << sound.out;
  EXPECT_EQ(search_of("Fences.java", "removeRootForChild").exit_code, 10);
}

TEST(UnfoldOrdinal, ConstantsAreComparedByTheirOrdinals) {
  HS_NEEDS_JDK();
  const ToolRun sound = search_of("Grades.java", "raise");
  EXPECT_EQ(sound.exit_code, 0) << sound.out;
  EXPECT_TRUE(says(sound, "invariant by unfold")) << sound.out;
  for (const char* faulty : {"lower", "setEvenNull"})
    EXPECT_EQ(search_of("Grades.java", faulty).exit_code, 10) << faulty;
}

TEST(UnfoldVisit, OnlyASetThatRejectsASecondVisitShowsATree) {
  HS_NEEDS_JDK();
  const auto mirrored = [](const std::string& visit) {
    const ScratchFolder folder;
    std::ofstream(folder.path("T.java")) << R"(import java.util.*;
      public class T {
        static class N { N left, right; }
        N root;
        boolean once(N n, Set<N> seen) { return n == null || )" +
                                                visit +
                                                R"( && once(n.left, seen) && once(n.right, seen); }
        boolean valid() { return once(root, new HashSet<>()); }
        public void test() { if (root != null) { N l = root.left; root.left = root.right; root.right = l; } }
      })";
    return heapsum(
        unfolded({"check", folder.path("T.java"), "--entry", "test", "--keeps", "--k", "20",
                  "--accept", "k,unwind,arrays", "--induction", "off", "--max-work", "50000"}));
  };
  const ToolRun rejecting = mirrored("seen.add(n)");
  EXPECT_EQ(rejecting.exit_code, 0) << rejecting.out;
  EXPECT_TRUE(says(mirrored("(seen.add(n) || n.left == null)"), "not unfolded because"));
}

}  // namespace
}  // namespace heapsum::testing::unfold_rules_test
