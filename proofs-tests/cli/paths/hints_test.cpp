// SPDX-License-Identifier: Apache-2.0
// A hint of `run` is true or absent. Each one that is printed is followed, with the same limit on work.
#include <regex>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "tool_run.hpp"

namespace heapsum::testing::hints_test {
namespace {

ToolRun limited(const std::string& program, const std::string& options, std::uint64_t work) {
  return shell(
      fmt::format("heapsum run {} {} -q -j 1 --timeout 0 --max-work {}", program, options, work));
}

/// Returns the options that the hint names, or nothing.
std::string hinted(const ToolRun& run) {
  std::smatch found;
  return std::regex_search(run.err, found, std::regex("hint: .*; ((--\\S+ \\S+ )+)")) ? found.str(1)
                                                                                      : "";
}

/// A recursion over a tree of subclasses, whose leaves are numbers.
std::string expressions(const std::string& operation) {
  return fmt::format(R"(
      (((abstract class Expr () ((abstract int eval)))
        (class Zero extends Expr () ((int eval 0)))
        (class Num extends Expr ([int value]) ((int eval (this $ value))))
        (class Neg extends Expr ([Expr of]) ((int eval (0 - ((this $ of) @ eval)))))
        (class Min extends Expr ([Expr a] [Expr b]) ((int eval (((this $ a) @ eval) - ((this $ b) @ eval)))))
        (class Two extends Expr ([Expr left] [Expr right])
          ((int eval (((this $ left) @ eval) {} ((this $ right) @ eval)))))
        (class Sheet ([Expr formula]) ((int value ((this $ formula) @ eval)))))
       (Sheet value)))",
                     operation);
}

TEST(Hints, AnyDepthEndsARunThatTheAliasesAtTheBoundHaveStopped) {
  const std::string program = "proofs-tests/bench/textbook/union-halving.javalite";
  constexpr std::uint64_t kWork = 1'500'000;
  const ToolRun slow = limited(program, "--k 30", kWork);
  EXPECT_TRUE(says(slow, "INCOMPLETE"));
  ASSERT_EQ(hinted(slow), "--k none --unwind 31 ");
  const ToolRun followed = limited(program, hinted(slow), kWork);
  EXPECT_FALSE(says(followed, "INCOMPLETE") || says(followed, "hint")) << followed.out;
}

TEST(Hints, LazierSharpEndsARecursionOverSubclasses) {
  const ScratchFile program(expressions("+"));
  constexpr std::uint64_t kWork = 6'000'000;
  const ToolRun slow = limited(program.name(), "", kWork);
  EXPECT_TRUE(says(slow, "INCOMPLETE"));
  ASSERT_EQ(hinted(slow), "--mode lazier# ");
  EXPECT_FALSE(says(limited(program.name(), hinted(slow), kWork), "INCOMPLETE"));
}

TEST(Hints, NoneIsGivenWhereTheWorkWentIntoDivisions) {
  const ScratchFile program(expressions("/"));
  const ToolRun slow = limited(program.name(), "", 300'000);
  EXPECT_TRUE(says(slow, "INCOMPLETE"));
  EXPECT_EQ(slow.err, "");
}

TEST(Hints, AnyDepthIsNotNamedWhereItMultipliesThePaths) {
  for (const char* name : {"textbook/graph-reaches", "applications/count-release"}) {
    const ToolRun slow =
        limited(fmt::format("proofs-tests/bench/{}.javalite", name), "--k 5", 2'000'000);
    EXPECT_TRUE(says(slow, "INCOMPLETE")) << name;
    EXPECT_EQ(slow.err, "") << name;
  }
}

TEST(Hints, TheSearchEndsARunWhosePathsTheInvariantExcludes) {
  const ScratchFile file(R"(
      (((class Node ([Node left] [Node right] [bool seen :ghost]) ())
        (class Tree ([Node root])
          ((bool is-tree [Node n]
             ((n = null) or (and (not (n $ seen)) (n $ seen := true)
                                 (this @ is-tree (n $ left)) (this @ is-tree (n $ right)))))
           (bool ok (this @ is-tree (this $ root)))
           (bool is-empty ((this $ root) = null)))))
       (Tree is-empty)))");
  const std::string program = file.name() + " --assume-method Tree.ok --k 6";
  constexpr std::uint64_t kWork = 1'000'000;
  const ToolRun slow = limited(program, "", kWork);
  EXPECT_TRUE(says(slow, "INCOMPLETE"));
  ASSERT_EQ(hinted(slow), "--mode lazier# --invariant search ");
  EXPECT_FALSE(says(limited(program, hinted(slow), kWork), "INCOMPLETE"));
}

TEST(Hints, TheSearchIsNotNamedWhereItTakesLonger) {
  const ToolRun slow = limited("examples/lists/acyclic.javalite",
                               "--assume-method List.ends --k 60 --mode lazy", 3'000'000);
  EXPECT_TRUE(says(slow, "INCOMPLETE"));
  EXPECT_EQ(slow.err, "");
}

}  // namespace
}  // namespace heapsum::testing::hints_test
