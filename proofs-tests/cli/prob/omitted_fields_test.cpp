// SPDX-License-Identifier: Apache-2.0
// Fields that the reached Java code never mentions are not part of the counted inputs, and the result names them.
#include <string>

#include <gtest/gtest.h>

#include "java/java_tools.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::omitted_fields_test {
namespace {

constexpr const char* kRope = R"(class Rope {
  static class Marked { boolean mark; }
  static final class Knot extends Marked { Knot next; int weight; }
  static final int LIMIT = 3;
  static int uses;
  Knot first;
  Knot second() { return first.next; }
  boolean heavy() { return first.next.weight > uses && first.mark; }
}
)";

TEST(OmittedFields, AreNamedByProbAndSampleIfAnInputWouldHaveThem) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string file = folder.write("Rope.java", kRope);
  const auto run = [&](const std::string& command, const std::string& more) {
    return shell("heapsum " + command + " " + file +
                 " --scope Rope=1 --scope '*=0' --range '*=0..1' " + more);
  };
  const std::string note =
      "the reached code never mentions them: Knot.weight, Marked.mark, Rope.uses";
  for (const char* command : {"prob", "sample"})
    for (const std::string format : {"text", "json"})
      EXPECT_TRUE(says(run(command, "--entry second --scope Knot=1 --format " + format), note))
          << command << format;
  EXPECT_TRUE(says(run("prob", "--entry second"), "never mentions them: Rope.uses\n"));
  const ToolRun all = run("prob", "--entry heavy --scope Knot=1");
  EXPECT_EQ(all.exit_code, 0) << all.err;
  EXPECT_FALSE(says(all, "never mentions")) << all.out;
}

TEST(OmittedFields, AreNamedByEnumerateIfAStructureWouldHaveThem) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string file = folder.write("Chain.java", R"(class Chain {
    static final class Link { Link next; int key; }
    static final class Unrelated { int other; }
    Link first;
    int size;
    boolean isShort() { return new Unrelated() != null && (first == null || first.next == null); }
  })");
  const ToolRun run = heapsum({"enumerate", file, "--assume-method", "isShort", "--count"});
  EXPECT_EQ(run.exit_code, 0) << run.err;
  EXPECT_EQ(run.out, "2\n");
  EXPECT_TRUE(says(run, "never mentions them: Chain.size, Link.key\n")) << run.err;
}

TEST(VoidMethods, ReturnNoValueInProb) {
  HS_NEEDS_JDK();
  const ScratchFile file("class Half { static void of(int n) { int half = 2 / n; } }", ".java");
  const ToolRun run = heapsum({"prob", file.name(), "--entry", "of", "--range", "n=0..3"});
  EXPECT_EQ(run.exit_code, 0) << run.err;
  EXPECT_TRUE(says(run, "returned")) << run.out;
  EXPECT_FALSE(says(run, "returned true")) << run.out;
}

}  // namespace
}  // namespace heapsum::testing::omitted_fields_test
