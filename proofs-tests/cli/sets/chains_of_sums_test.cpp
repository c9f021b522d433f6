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

/// The list's numbers are bounded, and their sum is stored, so the walk to an offset below that sum never runs off the list.
ToolRun walk_to_offset(const std::string& type, const std::string& range, const std::string& size,
                       int k) {
  const ScratchFile program(fmt::format(R"(
      (((class Part ([{0} n] [Part next] [Part prev]) ())
        (class Whole ([{0} total] [{0} most] [Part first])
          ((Part find [{0} at]
             (var Part c := (this $ first) in (var Part before := null in (var {0} sum := (at - at) in (begin
               (assume (sum <= at))
               (while (c != null) (begin (assume (and ((c $ prev) = before) {1}))
                                         (sum := (sum + {2})) (before := c) (c := (c $ next))))
               (assume ((sum = (this $ total)) and (at < (this $ total))))
               (c := (this $ first))
               (while (at >= {2}) (begin (at := (at - {2})) (c := (c $ next))))
               c))))))))
       (Whole find)))",
                                        type, range, size));
  return shell(fmt::format("heapsum run {} -q -j 1 --k {} --timeout 0", program.name(), k));
}

TEST(ChainsOfSums, OfBoundedNumbersAreRefutedAtAnyLength) {
  for (const auto& [type, range, size] :
       {std::tuple("int", "((c $ n) > 0) ((c $ n) <= 500)", "(c $ n)"),
        {"int", "((c $ n) > 0) ((c $ n) <= (this $ most)) ((this $ most) < 900)", "(2 * (c $ n))"},
        {"long", "((c $ n) > 0L) ((c $ n) <= 500L)", "(c $ n)"}}) {
    const ToolRun run = walk_to_offset(type, range, size, 24);
    EXPECT_TRUE(says(run, "300 complete paths (300 returned)")) << run.out << run.err;
    EXPECT_FALSE(says(run, "could not decide")) << run.out;
  }
}

TEST(ChainsOfSums, StillWrapAround) {
  // Two negative numbers may have a positive sum, and the walk then passes both.
  const ToolRun run = walk_to_offset("int", "((c $ n) != 0)", "(c $ n)", 3);
  EXPECT_TRUE(says(run, "null dereference")) << run.out << run.err;
}

}  // namespace
}  // namespace heapsum::testing::chains_of_sums_test
