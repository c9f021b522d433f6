// SPDX-License-Identifier: Apache-2.0
// Options choose the exit code and never the verdict, and an excuse covers only the defect that it is about.
#include <string>

#include "java/java_tests.hpp"

namespace heapsum::testing::gate_test {
namespace {

/// Runs a command on the class T, without a second opinion.
class Gate : public ::testing::Test {
 protected:
  void write(const std::string& members, const std::string& in = "") {
    folder_.write(in + "T.java", "import java.util.*;\nclass T {\n" + members + "\n}\n");
  }
  ToolRun run(const std::string& arguments) {
    return shell("cd " + folder_.path() + " && heapsum " + arguments + " --second-opinion off");
  }
  ::testing::AssertionResult ends(const std::string& arguments, int code,
                                  const std::string& words) {
    const ToolRun ran = run(arguments);
    if (ran.exit_code == code && says(ran, words)) return ::testing::AssertionSuccess();
    return ::testing::AssertionFailure() << ran.exit_code << "\n" << ran.out << ran.err;
  }
  ::testing::AssertionResult compares(const std::string& before, const std::string& after, int code,
                                      const std::string& words) {
    write(before, "old/");
    write(after, "new/");
    return ends("equiv old/T.java new/T.java --accept k,unwind,arrays", code, words);
  }

  ScratchFolder folder_;
};

TEST_F(Gate, AnExcusedDefectIsStillAViolation) {
  HS_NEEDS_JDK();
  write("static int each(int cents, int riders) { return cents / riders; }");
  ASSERT_EQ(run("check T.java --write-baseline known.json").exit_code, 0);
  EXPECT_TRUE(ends("check T.java --baseline known.json", 0,
                   "\npassed: 1 defect is excused, and nothing else fails\n"));
  const auto report =
      nlohmann::json::parse(run("check T.java --baseline known.json --report json").out);
  EXPECT_EQ(report["methods"][0]["verdict"], "violation");
  EXPECT_EQ(report["excused"]["verdict_of_rest"], "safe");
  EXPECT_TRUE(ends("check T.java --baseline known.json --report junit-xml", 0, R"(failures="0")"));
}

TEST_F(Gate, EachFailureUnderARethrowIsADefectOfItsOwn) {
  HS_NEEDS_JDK();
  write(R"(static int n;
static int share(int a, int b) {
  synchronized (T.class) {
    try {
      if (a < 0) throw new IllegalArgumentException();
      return a / (b - 7400);
    } finally { try { n = 1 / n; } catch (ArithmeticException e) { n = 1; } }
  }
})");
  EXPECT_TRUE(
      ends("check T.java", 10, "T.java:7: error: uncaught exception IllegalArgumentException"));
  EXPECT_TRUE(ends("check T.java", 10, "T.java:8: error: division by zero"));
}

TEST_F(Gate, ALabelComesFromItsOwnOperationAndItsOwnCall) {
  HS_NEEDS_JDK();
  write(R"(private static final int[] RATES = {85, 100};
private static int rate(int band) { return RATES[band]; }
static int first(int band, boolean big) { return big ? rate(RATES.length) : rate(band); }
static int second(int band, boolean big) { return !big ? rate(band) : rate(RATES.length); }
static int rejects(int band) { return rate(band); })");
  EXPECT_TRUE(ends("check T.java --fail-on bug --entry first", 10, "label   bug"));
  EXPECT_TRUE(ends("check T.java --fail-on bug --entry second", 10, "label   bug"));
  EXPECT_TRUE(ends("check T.java --fail-on bug --entry rejects", 0, "1 defect is excused"));
}

TEST_F(Gate, AnAcceptedBoundDoesNotCoverTheCapacityOfACollection) {
  HS_NEEDS_JDK();
  write(R"(static int grown(ArrayList<Integer> l, int n) {
  if (l == null) return 0;
  l.clear();
  for (int i = 0; i < 12; i++) l.add(0);
  return 1 / n;
}
static int pushed(ArrayDeque<Integer> d, int n) {
  if (d == null || d.size() < 2) return 0;
  for (int i = 0; i < 12; i++) d.push(0);
  return 1 / n;
}
static Object copied(List<String> l) { return l == null ? null : l.toArray(new String[0]); }
static int sized(int n) { return n < 1000 ? 0 : new ArrayList<Integer>(n).size() / (n - 2000); })");
  const std::string check = "check T.java --accept k,unwind,arrays --bounds fixed --entry ";
  EXPECT_TRUE(ends(check + "grown", 10, "division by zero"));
  EXPECT_TRUE(ends(check + "pushed", 10, "division by zero"));
  EXPECT_TRUE(ends(check + "copied --induction off", 0, "safe within bounds"));
  EXPECT_TRUE(ends(check + "sized", 5, "an array that a library allocates"));
}

TEST_F(Gate, ALambdaThatNoPathCallsIsListedAsUnreached) {
  HS_NEEDS_JDK();
  write(
      "static int f(int n) {\n return Optional.<String>empty().map(s -> s.length()).orElse(n); }");
  EXPECT_TRUE(ends("check T.java", 0, "no explored path reached T.java:4"));
}

TEST_F(Gate, ALawHoldsInBothDirectionsBetweenAClassAndItsSuperclass) {
  HS_NEEDS_JDK();
  folder_.write("p/A.java", R"(package p;
public class A {
  public boolean equals(Object o) { return o instanceof A; }
  public int hashCode() { return 0; }
})");
  folder_.write("p/B.java", R"(package p;
public class B extends A {
  public boolean equals(Object o) { return o instanceof B; }
  public int hashCode() { return 0; }
})");
  EXPECT_TRUE(ends("check p/B.java --property laws", 10, "symmetry law"));
}

TEST_F(Gate, ARemovedFinallyNeedsAPathThroughItsHandler) {
  HS_NEEDS_JDK();
  const std::string start =
      "boolean runs; void f(java.io.Writer w) throws Exception { if (w == null) return; runs = "
      "true; ";
  EXPECT_TRUE(compares(start + "try { w.write(\"a\"); } finally { runs = false; } }",
                       start + "w.write(\"a\"); runs = false; }", 5,
                       "runs through the changed code"));
}

TEST_F(Gate, AResultInTheDefaultLocaleMustGoToTheSamePlace) {
  HS_NEEDS_JDK();
  const std::string start =
      "static String f(boolean b) { String s = \"title\".toUpperCase(); return ";
  EXPECT_TRUE(compares(start + "b ? s : \"TITLE\"; }", start + "s; }", 5, "unconfirmed"));
  EXPECT_TRUE(compares(start + "b ? s : null; }", start + "!b ? null : s; }", 0, "equivalent"));
}

TEST_F(Gate, DatesAreComparedByValue) {
  HS_NEEDS_JDK();
  const std::string start = "static Object f(java.time.LocalDate d) { return ";
  const std::string first = start + "java.time.LocalDate.of(d.getYear(), d.getMonthValue(), 1); }";
  EXPECT_TRUE(compares(first, start + "d.withDayOfMonth(1); }", 0, "equivalent"));
  EXPECT_TRUE(compares(first, start + "d.withDayOfMonth(2); }", 10, "different"));
}

}  // namespace
}  // namespace heapsum::testing::gate_test
