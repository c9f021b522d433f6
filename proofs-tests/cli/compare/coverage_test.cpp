// SPDX-License-Identifier: Apache-2.0
// Under a bound on the heap, lazier and lazier# may cover fewer flows than the other policies, and a comparison says so.
#include <gtest/gtest.h>

#include "tool_run.hpp"

namespace heapsum::testing::coverage_test {
namespace {

const std::string kCompare = "heapsum compare proofs-tests/bench/subclasses/files-visit.javalite ";
const std::string kNote = "lazier# may cover fewer flows";

TEST(CompareCoverage, ANoteUnderTheTableNamesEachBoundThatApplied) {
  const ToolRun run = shell(kCompare + "--modes 'lazier#,summary' --k 1..2 --unwind 2");
  EXPECT_TRUE(says(run, "a bound on the input heap applied at k 1, 2: " + kNote)) << run.out;
}

TEST(CompareCoverage, ARowThatWasStoppedGetsTheNoteToo) {
  const ToolRun run =
      shell(kCompare + "--modes 'lazier#,summary' --k 4 --unwind 4 --max-work 20000");
  EXPECT_TRUE(says(run, "reached --max-work") && says(run, kNote)) << run.out;
}

TEST(CompareCoverage, ThereIsNoNoteWithoutABoundOrBetweenExactPolicies) {
  for (const char* options :
       {"--modes 'lazier#,summary' --k none --unwind 1", "--modes lazy,summary --k 2 --unwind 2"}) {
    const ToolRun run = shell(kCompare + options);
    EXPECT_TRUE(says(run, "all 2 rows finished")) << run.out;
    EXPECT_FALSE(says(run, "fewer flows")) << run.out;
  }
}

}  // namespace
}  // namespace heapsum::testing::coverage_test
