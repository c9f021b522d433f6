// SPDX-License-Identifier: Apache-2.0
// Light collections and the look-ahead of the search change no path. The judge is the same invariant on the JDK's own collections.
#include <fstream>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "java/java_programs.hpp"
#include "random_invariants.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::fast_invariants_test {
namespace {

/// Returns the outcome of each path, in order, and the number of excluded paths.
std::vector<std::string> paths_of(const std::string& arguments) {
  const ToolRun run = shell("heapsum run -j 1 --timeout 0 --format json " + arguments);
  EXPECT_EQ(run.exit_code, 0) << run.err;
  const auto found = nlohmann::json::parse(run.out);
  std::vector<std::string> all;
  for (const auto& path : found.at("paths"))
    all.push_back(fmt::format("{} {}", path.value("outcome", ""), path.value("value", "")));
  all.push_back(found.at("stats").at("paths").at("excluded").dump());
  return all;
}

class RandomInvariant : public ::testing::TestWithParam<std::uint32_t> {};

TEST_P(RandomInvariant, HasTheSamePathsWithAndWithoutEachStep) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string source = random_invariants::Generator(GetParam()).source("Tree");
  std::ofstream(folder.path("Tree.java")) << source;
  const Compiled compiled(folder.path("Tree.java"));
  const std::string lazy = GetParam() % 3 == 0 ? "--mode lazy" : "--mode lazier#";
  const std::string search = "Knot=4 --invariant search " + lazy;
  const auto paths = [&](const std::string& strategy, const char* variant) {
    return paths_of(
        fmt::format("Tree -cp {} --entry walk --assume-method holds{} --k 9 --unwind 12 --scope "
                    "'*=0' --scope {}",
                    compiled.path(), variant, strategy));
  };
  for (const std::string& strategy :
       std::vector<std::string>{"Knot=3", "Knot=3 " + lazy, "Knot=2 --invariant guard", search}) {
    SCOPED_TRACE(fmt::format("{}\n{}", strategy, source));
    const std::vector<std::string> expected = paths(strategy, "Leaking");
    EXPECT_EQ(paths(strategy, "AsWritten"), expected);
    if (strategy == search) {
      EXPECT_EQ(paths(strategy, "Writing"), expected);
    }
  }
}

INSTANTIATE_TEST_SUITE_P(FastInvariants, RandomInvariant, ::testing::Range(0U, 16U));

TEST(FastInvariants, OnlyPrivateCollectionsAreLightAndOnlyReadersArePure) {
  HS_NEEDS_JDK();
  const Compiled compiled("proofs-tests/java/invariants/Privacy.java");
  for (const std::string name : {"manyElements", "ownHashCode", "sharedHelper", "twoClasses",
                                 "captured", "stored", "copied", "initializes"}) {
    SCOPED_TRACE(name);
    const std::string subject =
        fmt::format("Privacy -cp {} --entry entry --assume-method {}", compiled.path(), name);
    const ToolRun lowered = shell("heapsum lower " + subject);
    EXPECT_EQ(says(lowered, "light-"), name == "manyElements" || name == "initializes");
    EXPECT_EQ(says(lowered, "pure bool " + name), name == "manyElements");
    EXPECT_EQ(shell(fmt::format("java -cp {} Privacy {}", compiled.path(), name)).out, "true\n");
    EXPECT_EQ(paths_of(subject + " --unwind 20"), (std::vector<std::string>{"returned 1", "0"}));
  }
}

constexpr const char* kColours =
    "heapsum run examples/invariants/TwoForms.java --entry depthOf --scope '*=0' -q -j 1 --timeout "
    "0 ";

TEST(FastInvariants, ThreePassesOnEightNodesNeedLittleWork) {
  HS_NEEDS_JDK();
  const ToolRun run =
      shell(fmt::format("{} --assume-method inPasses --scope Node=8 --unwind 40 --mode lazier# "
                        "--invariant search --max-work 10000000",
                        kColours));
  EXPECT_TRUE(says(run, "94 complete paths (94 returned)")) << run.out << run.err;
  EXPECT_FALSE(says(run, "stopped")) << run.out;
}

TEST(FastInvariants, BothFormsOfTheExampleGiveTheSamePaths) {
  HS_NEEDS_JDK();
  const std::string words =
      "examples/invariants/TwoForms.java --entry depthOf --scope '*=0' --scope Node=6 --unwind 40 "
      "--mode lazier# --invariant search --assume-method ";
  EXPECT_EQ(paths_of(words + "inOnePass"), paths_of(words + "inPasses"));
}

TEST(FastInvariants, AScopeSaysWhyKStillAppliesAndWhichOneCoversIt) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  std::ofstream(folder.path("Row.java")) << R"(class Row {
    static class Cell { Object[] labels; Cell next; }
    Cell first;
    void five() {
      if (first == null || first.labels == null) return;
      int n = 0;
      for (Cell at = first; at != null; at = at.next) n++;
      assert n < 5;
    }
  })";
  const auto run = [&](const char* command, const char* more) {
    return shell(fmt::format("heapsum {} {} --entry five --scope Cell=5 {}", command,
                             folder.path("Row.java"), more));
  };
  EXPECT_TRUE(says(run("run", "--scope '*=0' --format json"),
                   "note: --k 3 still applies, because an input array may hold another array, and "
                   "--scope does not count arrays; --k 11 covers"));
  EXPECT_TRUE(
      says(run("check", "--accept k,unwind,arrays"), "because --scope does not bound class Row"));
  const ToolRun covered = run("run", "--scope '*=0' -q --k 11");
  EXPECT_TRUE(says(covered, "assertion failure"));
  EXPECT_FALSE(says(covered, "still applies"));
}

}  // namespace
}  // namespace heapsum::testing::fast_invariants_test
