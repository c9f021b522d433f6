// SPDX-License-Identifier: Apache-2.0
// The report of --keeps blames only the method that is at fault.
#include "java/java_tests.hpp"
#include "tables.hpp"

namespace heapsum::testing::explanations_test {
namespace {

ToolRun checked(const contents_tables::Edit& edit, const std::string& options = "") {
  const InputFolder folder;
  folder.write("Rungs.java", contents_tables::edited("sequences/Rungs.java", edit));
  return folder.run(
      "unset HEAPSUM_SECOND_OPINION; heapsum check Rungs.java --keeps -j 1 --timeout 0 " + options);
}

TEST(KeptExplanation, AProvedMethodIsNotBlamedForACrashAfterAnotherHasBrokenTheInvariant) {
  HS_NEEDS_JDK();
  const ToolRun run = checked({" else node.next.prev = node.prev;", ""});
  EXPECT_TRUE(gives(run, 10, "Rungs.remove broken"));
  EXPECT_TRUE(gives(run, 10, "Rungs.get every size every size every size"));
  EXPECT_FALSE(says(run, "null dereference")) << run.out;
}

TEST(KeptExplanation, TheLinesOfTheCheckerThatANewObjectSkipsAreNotListedAsUnreached) {
  HS_NEEDS_JDK();
  const ToolRun plain = checked({}, "--entry '<init>'");
  EXPECT_TRUE(gives(plain, 0, "safe"));
  EXPECT_FALSE(says(plain, "no explored path")) << plain.out;
  EXPECT_TRUE(gives(checked({"size--;", "if (size < 0)\n size = 0;\n size--;"}, "--entry remove"),
                    0, "no explored path reached Rungs.java:58 "));
}

}  // namespace
}  // namespace heapsum::testing::explanations_test
