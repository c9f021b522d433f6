// SPDX-License-Identifier: Apache-2.0
// The tools that judge the binary can fail: the gate, and the meter of `./dev limits`.
#include <gtest/gtest.h>

#include "tool_run.hpp"

namespace heapsum::testing::tools_test {
namespace {

TEST(ReleaseGate, TellsALossFromABetterAnswer) {
  const ToolRun run = shell("python3 -B proofs-tests/gate/tool_test.py Rules");
  EXPECT_EQ(run.exit_code, 0) << run.err;
}

TEST(ReleaseGate, RecordsAReleaseAndRefusesAWorseBinary) {
  const ToolRun run = shell("python3 -B proofs-tests/gate/tool_test.py Command");
  EXPECT_EQ(run.exit_code, 0) << run.err;
}

TEST(ReleaseGate, ListsWhatOneOfTwoBinariesLoses) {
  const ToolRun run = shell("python3 -B proofs-tests/gate/against_test.py");
  EXPECT_EQ(run.exit_code, 0) << run.err;
}

TEST(WorkMeter, SeesCountedWorkAndFindsTimeWithoutIt) {
  const ToolRun run = shell("python3 -B proofs-tests/cli/terminal/meter_test.py");
  EXPECT_EQ(run.exit_code, 0) << run.err;
}

}  // namespace
}  // namespace heapsum::testing::tools_test
