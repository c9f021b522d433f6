// SPDX-License-Identifier: Apache-2.0
// Without a given k, a long search of `check` races `--k none`, whose result counts only if it is a defect or covers every input.
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "tool_run.hpp"

namespace heapsum::testing::any_depth_race_test {
namespace {

/// Applies some moves between depots, of which k 3 forces most to be aliases.
ToolRun checked(const std::string& goes_on, const std::string& claim, const std::string& options) {
  const ScratchFile program(fmt::format(R"(
      (((class Depot ([int stock]) ())
        (class Move ([Depot from] [Depot to] [int load] [int id] [Move next]) ())
        (class Plan ([Move moves])
          ((bool rises [Move m] [int n]
             ((n = 0) or (((m $ id) < ((m $ next) $ id)) and (this @ rises (m $ next) (n - 1)))))
           (bool apply (var Move m := (this $ moves) in (var int i := 0 in (begin
             (while ((m != null) and {}) (var Depot a := (m $ from) in (var Depot b := (m $ to) in (begin
               (assume ((a != null) and (b != null)))
               (if ((a $ stock) < (m $ load)) null
                 else (begin (a $ stock := ((a $ stock) - (m $ load)))
                             (b $ stock := ((b $ stock) + (m $ load)))))
               (i := (i + 1))
               (m := (m $ next))))))
             (assert {}))))))))
       (Plan apply)))",
                                        goes_on, claim));
  return shell(fmt::format(
      "heapsum check {} --entry apply --induction off --timeout 0 --max-work 3000000 {}",
      program.name(), options));
}

const std::string kOpenK = "--bounds auto --unwind 8", kGivenK = "--k 3 --unwind 8";

TEST(AnyDepthRace, ProvesAMethodWhoseLoopEndsWithinTheIterations) {
  const ToolRun run = checked("(i < 7)", "(i < 8)", kOpenK);
  EXPECT_EQ(run.exit_code, 0) << run.out;
  EXPECT_EQ(checked("(i < 7)", "(i < 8)", kGivenK).exit_code, 5);
}

TEST(AnyDepthRace, FindsADefectThatNeedsADeeperInput) {
  const std::string claim = "((i < 7) or (not (this @ rises (this $ moves) 6)))";
  const ToolRun run = checked("(i < 7)", claim, kOpenK);
  EXPECT_EQ(run.exit_code, 10) << run.out;
  EXPECT_EQ(checked("(i < 7)", claim, kGivenK).exit_code, 5);
}

TEST(AnyDepthRace, LeavesTheResultWithinKIfItsOwnPathsAreCut) {
  const ToolRun run = checked("true", "(i >= 0)", kOpenK);
  EXPECT_EQ(run.exit_code, 5) << run.out;
  EXPECT_TRUE(says(run, "left larger input heaps out")) << run.out;
}

}  // namespace
}  // namespace heapsum::testing::any_depth_race_test
