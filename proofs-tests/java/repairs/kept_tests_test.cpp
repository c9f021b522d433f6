// SPDX-License-Identifier: Apache-2.0
// testgen keeps the tests that it can write, and asserts nothing that depends on the JVM's start.
#include <algorithm>
#include <string>

#include <fmt/format.h>

#include "../../cli/reading/folder.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::kept_tests_test {
namespace {

class KeptTests : public ::testing::Test {
 protected:
  void SetUp() override { HS_NEEDS_JDK(); }

  void write(const std::string& members) {
    folder_.write("T.java",
                  "import java.util.*; import java.util.function.*; import java.util.stream.*;\n"
                  "public class T {\n" +
                      members + "\n}\n");
  }
  ToolRun testgen(const std::string& program = "T.java", int work = 200'000) {
    return folder_.run(
        fmt::format("heapsum testgen {} -o tests -j 1 --timeout 0 --max-work {}", program, work));
  }
  /// Returns whether a test asserts the result of the method.
  bool asserts(const std::string& method) {
    return folder_.run(fmt::format(R"(grep -hE 'assert\w+\(.*\.{}\(' tests/*.java)", method))
               .exit_code == 0;
  }

  InputFolder folder_;
};

std::string table_of(int size) {
  return fmt::format(
      "private static final Set<Integer> ALL = Set.copyOf(IntStream.range(0, "
      "{}).boxed().toList());",
      size);
}

TEST_F(KeptTests, AnInitializerMayIterateOverALargeTable) {
  for (const int size : {70, 300}) {
    write(table_of(size) + R"(
      private static final Set<Integer> NEGATED = new TreeSet<>();
      static { for (int n : ALL) NEGATED.add(-n); }
      public static int count() { return NEGATED.size(); })");
    EXPECT_TRUE(ends(testgen(), 0, "T.count: 1 test")) << size;
    EXPECT_TRUE(asserts("count")) << size;
  }
}

TEST_F(KeptTests, NoTestAssertsAnOrderThatAnInitializerHasKept) {
  write(table_of(70) + R"(
    private static final int FIRST = ALL.iterator().next();
    public static boolean startsAt33() { return FIRST == 33; })");
  EXPECT_EQ(testgen().exit_code, 0);
  EXPECT_FALSE(asserts("startsAt33"));
}

TEST_F(KeptTests, AResultVariesAlsoIfItComesFromAMethodReference) {
  write(R"(
    private static final Function<Collection<String>, Set<String>> FREEZE = Set::copyOf;
    private static final Set<String> STOPS = FREEZE.apply(List.of("a", "b", "c", "d", "e", "f", "g"));
    public static boolean startsAtD() { return STOPS.iterator().next().equals("d"); }
    public static long year() { LongSupplier now = System::currentTimeMillis; return now.getAsLong() / 31_557_600_000L; }
    public static long day() { Supplier<Date> now = Date::new; return now.get().getTime() / 86_400_000L; }
    public static int cores() { IntSupplier count = Runtime.getRuntime()::availableProcessors; return count.getAsInt(); }
    public static int stops() { return STOPS.size(); })");
  EXPECT_EQ(testgen().exit_code, 0);
  for (const char* method : {"startsAtD", "year", "day", "cores"})
    EXPECT_FALSE(asserts(method)) << method;
  EXPECT_TRUE(asserts("stops"));
}

TEST_F(KeptTests, AStubThatNoTestCanDeclareCostsOnlyItsPath) {
  write(R"(
    private interface Secret { int bonus(); }
    public interface Rate { int percent(); }
    private Secret secret;
    private Rate rate;
    public int price() { return secret == null || rate == null ? 3 : secret.bonus() > rate.percent() ? 1 : 2; }
    public int tax() { return rate == null ? 0 : rate.percent() > 5 ? 1 : 2; })");
  const ToolRun run = testgen("T.java", 2'000'000);
  EXPECT_TRUE(ends(run, 0, "T.price: 1 test"));
  EXPECT_TRUE(says(run, "T.tax: 3 tests")) << run.out;
}

TEST_F(KeptTests, AMethodThatCannotBeLoweredKeepsItsTestsByCalls) {
  write(R"(
    public static int sign(int n) { return n == 123456789 ? Rare.get() : n < 0 ? -1 : 1; }
    public static int twice(int n) { return 2 * n; }
  }
  class Rare { static int get() { return 0; })");
  ASSERT_EQ(
      folder_.run(jdk_tool("javac") + " -g -d classes T.java && truncate -s 40 classes/Rare.class")
          .exit_code,
      0);
  EXPECT_TRUE(ends(testgen("T -cp classes"), 5, "some methods of T get only tests by calls"));
  EXPECT_TRUE(asserts("sign"));
  EXPECT_TRUE(asserts("twice"));
  // Tests of paths need lowering, so the error stays.
  EXPECT_TRUE(ends(testgen("T -cp classes --cover paths"), 2, "Rare.class"));
}

TEST_F(KeptTests, EachReasonIsPrintedOnce) {
  write(R"(
    public static int a(int[] all) { return all != null && all.length > 900 ? 1 : 0; }
    public static int b(int[] all) { return all != null && all.length > 900 ? 2 : 0; }
    public static int c(int n) { int sum = 0; while (sum < n) sum++; return sum; })");
  const ToolRun run = testgen("T.java --cover paths --bounds fixed");
  const auto lines = lines_of(run.out);
  EXPECT_EQ(
      std::ranges::count(lines, "  - --max-array-length 3 left longer arrays of the input out"), 1)
      << run.out;
  EXPECT_TRUE(says(run, "  - as above: 1 reason of T.a")) << run.out;
  EXPECT_TRUE(says(run, "  - --unwind")) << run.out;
}

}  // namespace
}  // namespace heapsum::testing::kept_tests_test
