// SPDX-License-Identifier: Apache-2.0
// The way back to Java is the same for all commands: collections by one table, and tests for records and call sequences.
#include <fmt/format.h>

#include "java/java_tests.hpp"

namespace heapsum::testing::scenario_test {
namespace {

ToolRun compared(const ScratchFolder& folder, const std::string& before, const std::string& after,
                 std::vector<std::string> more) {
  const auto write = [&](const std::string& version, const std::string& members) {
    return folder.write(version + "/Subject.java",
                        "import java.util.*; public class Subject {" + members + "}");
  };
  more.insert(more.begin(),
              {"equiv", write("old", before), write("new", after), "--timeout", "0", "-j", "1"});
  return heapsum(more);
}

std::string collections(int capacity, const std::string& element) {
  return fmt::format(R"(
    static Object vector(int x) {{ var c = new Vector<Integer>({0}); c.add({1}); return c; }}
    static Object stack(int x) {{ var c = new Stack<Integer>(); c.ensureCapacity({0}); c.push({1}); return c; }}
    static Object queue(int x) {{ var c = new PriorityQueue<Integer>({0}); c.add({1}); return c; }}
    static Object table(int x) {{ var c = new Hashtable<String, Integer>({0}); c.put("a", {1}); return c; }})",
                     capacity, element);
}

void expect_verdicts(const std::string& after, const std::string& verdict) {
  const ScratchFolder folder;
  const ToolRun run = compared(folder, collections(3, "x + x"), after, {"--format", "json"});
  const nlohmann::json methods = nlohmann::json::parse(run.out).at("methods");
  EXPECT_EQ(methods.size(), 4U);
  for (const nlohmann::json& m : methods)
    EXPECT_EQ(m["verdict"], verdict) << m["entry"] << m["reasons"];
}

TEST(Scenario, CollectionsOfOtherCapacityAreEquivalent) {
  HS_NEEDS_JDK();
  expect_verdicts(collections(12, "2 * x"), "equivalent");
}

TEST(Scenario, CollectionsWithOtherElementsAreDifferent) {
  HS_NEEDS_JDK();
  expect_verdicts(collections(12, "3 * x"), "different");
}

/// Returns the text of the test.
std::string test_of_sequence(const std::string& before, const std::string& after,
                             const std::string& file) {
  const ScratchFolder folder;
  const ToolRun run =
      compared(folder, before, after, {"--tests", folder.path("tests"), "--format", "json"});
  EXPECT_EQ(run.exit_code, 10) << run.err;
  EXPECT_TRUE(says(run, "passes on the old version and fails on the new")) << run.out;
  return content(folder.path("tests/" + file));
}

TEST(Scenario, ADifferenceOfACallSequenceGetsATestWithoutTheOldFields) {
  HS_NEEDS_JUNIT();
  const std::string test = test_of_sequence(
      R"(private long cents;
         public void pay(String s, long n) { if (s != null) cents += n; }
         public long sum() { return cents; })",
      R"(private int small;
         public void pay(String s, long n) { if (s != null) small += n; }
         public long sum() { return small; })",
      "SubjectEquivTest.java");
  EXPECT_NE(test.find("new Subject()"), std::string::npos) << test;
  EXPECT_NE(test.find(".pay("), std::string::npos) << test;
  EXPECT_EQ(test.find("cents"), std::string::npos) << test;
}

TEST(Scenario, ASequenceThatThrowsOnlyInTheOldVersionGetsATest) {
  HS_NEEDS_JUNIT();
  const std::string test = test_of_sequence(
      "private int a; public int part() { return 6 / a; }",
      "private int b = 1; public int part() { return 6 / b; }", "SubjectEquivDefectTest.java");
  EXPECT_NE(test.find("assertThrows(ArithmeticException.class"), std::string::npos) << test;
}

TEST(Scenario, ARecordThatChecksItsArgumentsIsBuiltByItsConstructor) {
  HS_NEEDS_JUNIT();
  const ScratchFolder sources, tests;
  const std::string source = sources.write("Range.java", R"(
    public record Range(long from, long to) {
      public Range { if (from >= to) throw new IllegalArgumentException(); }
      public boolean covers(Range r) { return r != null && from <= r.from && r.to <= to; }
      public long inverse(long n) { return 1 / n; }
    })");
  expect_all_pass(made(source, tests, {"--cover", "paths"}));
  EXPECT_NE(content(tests.path("RangeTest.java")).find("new Range("), std::string::npos);
}

TEST(Scenario, ARecordThatCopiesItsArgumentsGetsTests) {
  HS_NEEDS_JUNIT();
  const ScratchFolder sources, tests;
  const std::string source = sources.write("Row.java", R"(
    public record Row(String name, int[] cells) {
      public Row { java.util.Objects.requireNonNull(name); cells = cells.clone(); }
      public int first() { return cells != null && cells.length > 0 ? cells[0] : -1; }
    })");
  expect_all_pass(made(source, tests, {"--entry", "first", "--cover", "paths"}));
}

}  // namespace
}  // namespace heapsum::testing::scenario_test
