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

const std::string kExpressions = "proofs-tests/bench/expressions.javalite";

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
  constexpr std::uint64_t kWork = 6'000'000;
  const ToolRun slow = limited(kExpressions, "", kWork);
  EXPECT_TRUE(says(slow, "INCOMPLETE"));
  ASSERT_EQ(hinted(slow), "--mode lazier# ");
  EXPECT_TRUE(says(slow, "it may cover fewer flows"));
  EXPECT_FALSE(says(limited(kExpressions, hinted(slow), kWork), "INCOMPLETE"));
}

TEST(Hints, NoneIsGivenWhereTheWorkWentIntoDivisions) {
  const ScratchFile program(shell("tr + / < " + kExpressions).out);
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
