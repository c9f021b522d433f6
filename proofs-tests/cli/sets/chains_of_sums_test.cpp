// SPDX-License-Identifier: Apache-2.0
// A running total over a long list is decided in the integers, and never reaches Z3 as bit vectors.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "tool_run.hpp"

namespace heapsum::testing::chains_of_sums_test {
namespace {

TEST(ChainsOfSums, NeedNoBitVectors) {
  for (const auto& [test, step] :
       {std::pair("(rest > (n $ size))", "(rest - (n $ size))"),
        {"(rest < limit)", "(rest + (n $ size))"},
        {"((rest + (n $ size)) <= limit)", "((rest + (n $ size)) + 1)"}}) {
    const ScratchFile program(
        fmt::format("(((class N ([int size] [N next]) ((int m [N n] [int rest] [int limit] (begin "
                    "(while ((n != null) and {})"
                    " (begin (rest := {}) (n := (n $ next)))) rest))))) (N m))",
                    test, step));
    const ToolRun run = shell("heapsum run -q --stats -j 1 --k 40 --unwind 39 --timeout 0 " +
                              program.name() + " | tr -s ' '");
    EXPECT_TRUE(says(run, "80 complete paths (80 returned), 1 cut")) << run.out;
    for (const std::string& line : lines_of(run.out))
      EXPECT_TRUE(!line.starts_with(" z3 ") || line == " z3 0") << run.out;
  }
}

}  // namespace
}  // namespace heapsum::testing::chains_of_sums_test
