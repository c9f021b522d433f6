// SPDX-License-Identifier: Apache-2.0
// testgen, check, equiv and scan on inputs that calls build.
#include <string>

#include "../../cli/reading/folder.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::callers_test {
namespace {

/// `count` is always the number of cells.
constexpr const char* kStack = R"(public final class S {
  private static final class Cell { int weight; Cell below; }
  private Cell top; private int count;
  public void put(int w) { Cell c = new Cell(); c.weight = w + 10; c.below = top; top = c; count++; }
  public int peek() { if (count == 0) return -1; return top.weight; }
})";

class ByCalls : public ::testing::Test {
 protected:
  void SetUp() override { HS_NEEDS_JUNIT(); }
  ToolRun run(const std::string& words) const {
    return folder_.run("heapsum " + words + " -j 1 --max-work 4000000");
  }
  std::string text(const std::string& file) const {
    return folder_.run("cat heapsum-tests/" + file).out;
  }
  void edit(const std::string& script) const {
    ASSERT_EQ(folder_.run("mkdir -p new && sed '" + script + "' S.java > new/S.java").exit_code, 0);
  }

  InputFolder folder_;
};

TEST_F(ByCalls, TestsSurviveARenamedFieldAndCatchAWrongValue) {
  folder_.write("S.java", kStack);
  for (const std::string flag : {"", "--no-run"}) {
    EXPECT_TRUE(ends(run("testgen S.java " + flag), 0, "\n2 of 2 "));
    if (flag.empty()) {
      EXPECT_EQ(folder_.run("ls heapsum-tests").out, "STest.java\n");
    }
    const std::string junit =
        "export CLASSPATH=new:/usr/share/java/junit4.jar; javac -d new new/S.java "
        "heapsum-tests/*.java && java org.junit.runner.JUnitCore STest";
    edit("s/top/first/g");
    EXPECT_TRUE(ends(folder_.run(junit), 0, "OK"));
    edit("s/w + 10/w - 10/");
    EXPECT_TRUE(ends(folder_.run(junit), 1, "put_returns"));
  }
}

TEST_F(ByCalls, TheSolverTakesWhatChanceMissesAndReflectionTheRest) {
  folder_.write("S.java", R"(public class S {
    private int sum, count;
    public void add(int n) { sum = n; count++; }
    public int kind(int n) {
      if (sum > 5 && n - 77777 == sum + 123456) return 1;
      if (count == 5000) return 2;
      switch (n) { case 1: case 2: return 3; case 4: return 4; default: return 5; }
    }
    public static int never(int n) { return n > 0 && n < 0 ? 5 : 6; }
  })");
  const ToolRun made = run("testgen S.java");
  EXPECT_TRUE(ends(made, 0, "12 of 13 branches taken by a test, 1 of them only with reflection"));
  EXPECT_TRUE(ends(made, 0, "S.java:9: 1 of 4 branches is in no test"));
  EXPECT_NE(text("STest.java").find("assertEquals(1, s.kind("), std::string::npos);
  EXPECT_NE(text("SReflectionTest.java").find("5000"), std::string::npos);
}

TEST_F(ByCalls, AValueThatVariesIsNotAsserted) {
  folder_.write("S.java", R"(public class S {
    private static int count;
    public static int next() { return ++count; }
    public static int hash() { return new Object().hashCode(); }
    public static String zone() { return java.util.TimeZone.getDefault().getID(); }
    public static int year() { return java.time.LocalDate.now().getYear(); }
    public static int month() { return new java.util.GregorianCalendar().get(java.util.Calendar.MONTH); }
    public static long week() { return System.currentTimeMillis() / 604_800_000; }
    public static int seven() { return 7; }
  })");
  ASSERT_TRUE(ends(run("testgen S.java"), 0, "7 passed"));
  EXPECT_EQ(text("STest.java | grep assertEquals"), "    assertEquals(7, S.seven());\n");
}

TEST_F(ByCalls, NoRunBuildsInputsByCallsAndRunsNoCode) {
  folder_.write("S.java", R"(public class S {
    private int n;
    public void add(int by) { n += by; }
    public int sign() { return n < 0 ? -1 : 1; }
    public void mark() throws Exception { new java.io.File(")" +
                              folder_.run("printf %s $PWD").out + R"(/ran").createNewFile(); }
  })");
  ASSERT_EQ(run("testgen S.java --no-run --replay trusted").exit_code, 0);
  EXPECT_NE(text("STest.java").find("s.add(-"), std::string::npos);
  EXPECT_NE(folder_.run("ls ran").exit_code, 0);
  run("testgen S.java --replay trusted");
  EXPECT_EQ(folder_.run("ls ran").exit_code, 0);
}

TEST_F(ByCalls, TestgenLowersDeferredCodeWhenAPathCallsIt) {
  std::string source = "public class S { public static int f(int n) { return g0(n, 0); }\n";
  for (int level = 0; level < 8; ++level) {
    source += "private static int g" + std::to_string(level) + "(int n, int k) {";
    for (int i = 0; i < 300; ++i) source += " k = k ^ 5;";
    source += " return g" + std::to_string(level + 1) + "(n, k); }\n";
  }
  folder_.write("S.java",
                source + "private static int g8(int n, int k) { return n == 77 ? 3 : 4; } }");
  EXPECT_TRUE(ends(run("testgen S.java --replay off"), 0,
                   "2 of 2 feasible branches taken by a test; 0 infeasible"));
}

TEST_F(ByCalls, InSarifOnlyADefectThatDoesNotFailIsAWarning) {
  folder_.write("S.java", "class S { int n; static int f(S s) { return s.n; } }");
  const ToolRun failing = run("check S.java --format sarif --fail-on null");
  EXPECT_TRUE(ends(failing, 10, R"("level": "error")"));
  EXPECT_TRUE(ends(failing, 10, "defect/v1"));
  EXPECT_TRUE(ends(run("check S.java --format sarif --fail-on bug"), 0, R"("level": "warning")"));
}

TEST_F(ByCalls, AMethodThatCanThrowAlsoGetsATestThatReturns) {
  folder_.write("S.java", "class S { static int each(int a, int b) { return a / b; } }");
  for (const std::string replay : {"off", "caged"})
    EXPECT_TRUE(ends(run("testgen S.java --no-run --replay " + replay), 0, "/STest.java"));
}

TEST_F(ByCalls, AReturnedIteratorIsAReceiverAndArgumentsFitTheirUse) {
  folder_.write("S.java", R"(public class S implements Comparable {
    private int level;
    public int compareTo(Object other) { return level - ((S) other).level; }
    public void store(int[] to) { to[0] = to[6] = level; }
    public void store(java.nio.ByteBuffer to) { to.putInt(level); }
    public java.util.Iterator<Integer> all() { return new java.util.Iterator<Integer>() {
      int left = 2;
      public boolean hasNext() { return left > 0; }
      public Integer next() { return 8 / left--; }
      public void remove() { level = 8 / (left - 1); }
    }; }
  })");
  const ToolRun found = run("scan S.java");
  EXPECT_TRUE(ends(found, 10, "S.java:10: bug"));
  EXPECT_TRUE(ends(found, 10, "\n1 bug\n"));
  EXPECT_TRUE(ends(run("testgen S.java"), 0, "2 of 2 branches taken by a test\n"));
}

TEST_F(ByCalls, OnlyAReachedDefectFailsOnBugAndAnUnreachedOneIsNotSafe) {
  folder_.write("S.java", kStack);
  EXPECT_TRUE(ends(run("check S.java"), 10, "1 failure needs objects outside the 7 states"));
  EXPECT_TRUE(ends(run("check S.java -v"), 10, "unreached state"));
  EXPECT_TRUE(ends(run("check S.java --fail-on bug"), 5, "no calls were found"));
  EXPECT_TRUE(ends(run("check S.java --fail-on bug --report html=page"), 5, "no calls were found"));
  edit("s/count == 0/count == 1/");
  EXPECT_TRUE(
      ends(run("check new/S.java --fail-on bug"), 10, "reached by S s = new S(); s.peek()"));
  folder_.write("T.java",
                "class T { static int f(int[] a, int n) { if (n < 0) throw new "
                "IllegalArgumentException(); return n; } int m; int g(T t) { return t.m; } }");
  EXPECT_TRUE(ends(run("check T.java --fail-on bug"), 0, "not counted"));
  EXPECT_FALSE(says(run("check T.java --fail-on bug --show null"), "rejected argument"));
}

TEST_F(ByCalls, ABaselineOfScanOrCheckLetsOnlyNewDefectsFailACheck) {
  folder_.write("S.java", "class S { static int f(int a) { return 7 / a; }\n}");
  edit("s,^},static int g(int a) { return 8 / a; } },");
  for (const std::string command : {"scan", "check"}) {
    ASSERT_EQ(run(command + " S.java --write-baseline known").exit_code, 0);
    EXPECT_TRUE(ends(run("check S.java --baseline known"), 0, "in the baseline"));
    const ToolRun later = run("check new/S.java --baseline known");
    EXPECT_TRUE(ends(later, 10, "8 / a"));
    EXPECT_FALSE(says(later, "7 / a"));
  }
}

TEST_F(ByCalls, BugsComeFirstAndManyOtherDefectsTakeALineEach) {
  std::string source = "class S { int n;\n";
  for (const char name : std::string("abcdefhij"))
    source += std::string("int ") + name + "(S s) { return s.n; }\n";
  folder_.write("S.java", source + "static int g(int a) { return 7 / a; } }");
  const ToolRun found = run("check S.java");
  EXPECT_TRUE(found.out.starts_with("S.java:11: error: division")) << found.out;
  EXPECT_TRUE(ends(found, 10, "s.n [null argument]\nS.java:3"));
  EXPECT_TRUE(ends(run("check S.java -v"), 10, "s = null"));
}

TEST_F(ByCalls, TheSecondOpinionNeedsNoModelAndKeepsToAssumptions) {
  folder_.write("S.java", R"(public class S {
    private int n;
    public void set(int to) { n = to; }
    boolean ok() { return n == 0; }
    public void f() { assert new java.text.DecimalFormat("0").format(n).length() == 1; }
  })");
  EXPECT_TRUE(ends(run("check S.java --entry f --second-opinion on"), 10, "s.set("));
  EXPECT_EQ(run("check S.java --entry f --second-opinion on --assume-method ok").exit_code, 5);
}

TEST_F(ByCalls, AcceptLosesNoDefectAndNoDifference) {
  folder_.write("S.java",
                "class S { static int f(int[] a) { return a == null ? 0 : 9 / (a.length - 5); } }");
  EXPECT_TRUE(ends(run("check S.java --accept k,unwind,arrays"), 10, "division by zero"));
  folder_.write("S.java", "class S { static boolean f(int[] a) { return a.length > 4; } }");
  edit("s/4/5/");
  EXPECT_EQ(run("equiv S.java new/S.java --accept k,unwind,arrays").exit_code, 10);
}

TEST_F(ByCalls, OnlyAReachedDifferenceFailsOnBug) {
  folder_.write("S.java", kStack);
  edit("s/count == 0/top == null/");
  EXPECT_TRUE(ends(run("equiv S.java new/S.java --fail-on bug"), 5, "calls may not build"));
  edit("s/count == 0/count % 3 == 0/");
  EXPECT_TRUE(ends(run("equiv S.java new/S.java --fail-on bug"), 10, "s.put("));
}

TEST_F(ByCalls, VersionsWithOtherFieldsGetBuiltArguments) {
  folder_.write("S.java",
                "public class S { private int low; public S(int n) { low = n; } public int gap(S "
                "o) { return low - o.low; } }");
  edit("s/low = n/low = -n/; s/low/high/g");
  const ToolRun found = run("equiv S.java new/S.java --second-opinion on --tests out");
  EXPECT_TRUE(ends(found, 10, "s.gap(s2)"));
  EXPECT_TRUE(ends(found, 10, "passes on the old version and fails on the new"));
}

}  // namespace
}  // namespace heapsum::testing::callers_test
