// SPDX-License-Identifier: Apache-2.0
// `check` hands a failure over when it first meets it, and ends a method when nothing is open.
#include <string>

#include <gtest/gtest.h>

#include "tool_run.hpp"

namespace heapsum::testing::check_schedule_test {
namespace {

/// The first path divides by zero. At k 9, the walk behind it has more paths than any search can follow.
constexpr const char* kMean = R"(
  (((class Node ([Node left] [Node right] [int mark]) ())
    (class Marks ([Node root] [int count])
      ((int mean ((100 / (this $ count)) + (this @ passed (this $ root))))
       (int passed [Node n]
         (if (n = null) 0
           else ((if ((n $ mark) > 4) 1 else 0) + ((this @ passed (n $ left)) + (this @ passed (n $ right)))))))))
   (Marks mean)))";

TEST(CheckSchedule, AFailureIsReportedWhileItsMethodIsStillExplored) {
  const ScratchFile program(kMean);
  const ToolRun run =
      heapsum_interrupted({"check", program.name(), "--entry", "mean", "--k", "9", "--induction",
                           "off", "--merge", "none", "--max-work", "30000000"},
                          "found: .*division");
  EXPECT_EQ(run.exit_code, 130) << run.err;
  EXPECT_TRUE(says(run, "it was interrupted with ")) << run.out;
  EXPECT_TRUE(says(run, "error: division by zero")) << run.out;
}

TEST(CheckSchedule, AProofOfTheOtherPropertiesEndsTheSearchWhateverTheLimit) {
  const ScratchFile program(kMean);
  const auto within = [&](const char* work) {
    return heapsum({"check", program.name(), "--entry", "mean", "--k", "9", "--max-work", work});
  };
  const ToolRun run = within("1000000");
  EXPECT_EQ(run.exit_code, 10) << run.err;
  EXPECT_TRUE(says(run, "the other properties are proved")) << run.out;
  EXPECT_EQ(within("3000000").out, run.out);
}

}  // namespace
}  // namespace heapsum::testing::check_schedule_test
