// SPDX-License-Identifier: Apache-2.0
// The script behind ./dev mutants.
#include <gtest/gtest.h>

#include "tool_run.hpp"

namespace heapsum::testing::mutants_test {
namespace {

TEST(Mutants, AreCaughtOnlyByACaseThatTheirFaultMakesFail) {
  const ToolRun run = shell("python3 -B proofs-tests/mutants/tool_test.py Runs");
  EXPECT_EQ(run.exit_code, 0) << run.err;
}

TEST(Mutants, FailTheCheckIfTheirCaseIsGone) {
  const ToolRun run = shell("python3 -B proofs-tests/mutants/tool_test.py Check");
  EXPECT_EQ(run.exit_code, 0) << run.err;
}

}  // namespace
}  // namespace heapsum::testing::mutants_test
