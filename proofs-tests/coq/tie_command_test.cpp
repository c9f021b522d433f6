// SPDX-License-Identifier: Apache-2.0
// The program of `./dev tie FILE`, which the build puts beside the model.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "tool_run.hpp"

namespace heapsum::testing::tie_command_test {
namespace {

const std::string kFloyd = "examples/papers/floyd-list.javalite";

ToolRun tie(const std::string& arguments, const std::string& setting = {}) {
  return shell(fmt::format(R"(tie="$(dirname "$HEAPSUM_COQ_MODEL")/tie"; {} "$tie" {})", setting,
                           arguments));
}

TEST(TieCommand, PrintsEachPathThatAgreesAsTheManualShows) {
  const ToolRun run = tie(kFloyd + " --k 1");
  EXPECT_EQ(run.exit_code, 0) << run.err;
  const std::string manual = shell("cat docs/reference/proofs.md").out;
  EXPECT_NE(manual.find(run.out.substr(run.out.rfind("\npath "))), std::string::npos) << run.out;
}

TEST(TieCommand, ReportsAPathThatTheRulesLack) {
  const ScratchFile model(
      fmt::format("#!/bin/sh\n'{}' | sed 1d\n", shell("printf %s $HEAPSUM_COQ_MODEL").out), ".sh");
  const ToolRun run =
      tie(kFloyd + " --k 1", fmt::format("chmod +x {0}; HEAPSUM_COQ_MODEL={0}", model.name()));
  EXPECT_EQ(run.exit_code, 10) << run.err;
  EXPECT_TRUE(says(run, "only in the engine: lazy "));
  EXPECT_FALSE(says(run, "agree"));
}

TEST(TieCommand, NamesTheFormThatLiesOutsideTheProvedLanguage) {
  const ScratchFile program("(((class C () ((bool m [int a]\n(a < 1L))))) (C m))");
  const ToolRun run = tie(program.name());
  EXPECT_EQ(run.exit_code, 2);
  EXPECT_TRUE(says(run, ":2:")) << run.err;
  EXPECT_TRUE(says(run, "a number that is not an int lies outside the proved language")) << run.err;
}

TEST(TieCommand, IsInconclusiveBeyondItsLimitOnPaths) {
  const ToolRun run = tie(kFloyd + " --k 2 --max-paths 3");
  EXPECT_EQ(run.exit_code, 5);
  EXPECT_TRUE(says(run, "nothing was compared")) << run.err;
}

}  // namespace
}  // namespace heapsum::testing::tie_command_test
