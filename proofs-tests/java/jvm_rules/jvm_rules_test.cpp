// SPDX-License-Identifier: Apache-2.0
// Rules of the JVM that a verdict depends on. A violation here has been reproduced on a JVM; the safe cases are its counterparts.
#include <map>
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "java/java_tests.hpp"
#include "java/right_answers.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::jvm_rules_test {
namespace {

using Verdicts = std::map<std::string, std::string>;

Verdicts verdicts_of(const nlohmann::json& report) {
  for (const nlohmann::json& defect : report["defects"])
    EXPECT_EQ(defect["replayed_on"], "the concrete machine and a Java virtual machine") << defect;
  Verdicts all;
  for (const auto& [method, answer] : given_answers(report)) all[method] = answer.verdict;
  return all;
}

class JvmRules : public ::testing::Test {
 protected:
  void SetUp() override { HS_NEEDS_JDK(); }
  void write(const std::string& name, std::string_view text) const { folder_.write(name, text); }
  [[nodiscard]] ToolRun there(const std::string& line) const {
    return shell(fmt::format("cd {} && {}", folder_.path(), line));
  }
  [[nodiscard]] Verdicts checked(const std::string& arguments) const {
    const ToolRun run = there("heapsum check --report json " + arguments);
    EXPECT_NE(run.out, "") << run.err;
    return verdicts_of(nlohmann::json::parse(run.out));
  }
  [[nodiscard]] std::string printed_by(const std::string& arguments) const {
    const ToolRun run = there("heapsum run --format json " + arguments);
    return nlohmann::json::parse(run.out)["paths"][0]["printed"];
  }

 private:
  ScratchFolder folder_;
};

TEST_F(JvmRules, NullHasNoMonitor) {
  write("T.java", R"(class T {
    private final Object own = new Object();
    static void given(int[] lock) { synchronized (lock) { } }
    static void tested(Object lock) { if (lock != null) synchronized (lock) { } }
    static void caught(Object lock) {
      try { synchronized (lock) { assert lock != null; } } catch (NullPointerException e) { assert lock == null; }
    }
    void field() { synchronized (own) { synchronized (this) { } } }
  })");
  EXPECT_EQ(
      checked("T.java"),
      (Verdicts{
          {"given", "violation"}, {"tested", "safe"}, {"caught", "safe"}, {"field", "safe"}}));
}

TEST_F(JvmRules, APackagePrivateMethodIsOverriddenFromItsPackageOnly) {
  write("p/A.java",
        "package p; public class A { int m() { return 1; } public int viaA() { return m(); } }");
  write("p/Open.java", "package p; public class Open extends A { public int m() { return 5; } }");
  write("q/B.java", "package q; public class B extends p.A { public int m() { return 2; } }");
  write("p/C.java", "package p; public class C extends q.B { public int m() { return 3; } }");
  write("q/D.java", "package q; public class D extends B { public int m() { return 4; } }");
  write("q/E.java", "package q; public class E extends p.Open { public int m() { return 6; } }");
  write("T.java", R"(public class T {
    static int viaB(q.B b) { return b.m(); }
    public static void main(String[] words) {
      for (q.B b : new q.B[] {new q.B(), new p.C(), new q.D()}) System.out.println(b.viaA() + " " + viaB(b));
      System.out.println(new q.E().viaA());
    }
  })");
  const ToolRun java =
      there(fmt::format("{} -d out T.java && {} -cp out T", jdk_tool("javac"), jdk_tool("java")));
  ASSERT_EQ(java.out, "1 2\n3 3\n1 4\n6\n") << java.err;
  EXPECT_EQ(printed_by("T -cp out"), java.out);
}

TEST_F(JvmRules, AnInterfaceWithAPrivateInstanceMethodIsInitialisedWithItsClass) {
  write("T.java", R"(public class T {
    static int said(String name) { System.out.println(name); return 0; }
    interface Private { int N = said("private"); private void m() { } }
    interface Static { int N = said("static"); static void m() { } }
    static class Both implements Private, Static { }
    public static void main(String[] words) { new Both(); }
  })");
  EXPECT_EQ(there(jdk_tool("java") + " T.java").out, "private\n");
  EXPECT_EQ(printed_by("T.java"), "private\n");
}

TEST_F(JvmRules, AMultiReleaseJarGivesTheClassesOfTheJdksRelease) {
  write("base/L.java", "public class L { static int n() { return 1; } }");
  write("11/L.java", "public class L { static int n() { return 0; } }");
  write("T.java", "class T { static int m() { return 6 / L.n(); } }");
  write("on.txt", "multi-release: TRUE\r\n");
  write("off.txt", "Multi-Release: false\n");
  ASSERT_EQ(
      there(fmt::format("{0} -d jar base/L.java T.java && {0} -d jar/META-INF/versions/11 "
                        "11/L.java && cp -r jar later && mv later/META-INF/versions/{{11,99}} "
                        "&& {1} cfm on.jar on.txt -C jar . && {1} cfm off.jar off.txt -C jar . "
                        "&& {1} cfm later.jar on.txt -C later .",
                        jdk_tool("javac") + " --release 11", jdk_tool("jar")))
          .exit_code,
      0);
  EXPECT_EQ(checked("T -cp on.jar"), (Verdicts{{"m", "violation"}}));
  EXPECT_EQ(checked("T -cp off.jar"), (Verdicts{{"m", "safe"}}));
  EXPECT_EQ(checked("T -cp later.jar"), (Verdicts{{"m", "safe"}}));
}

TEST_F(JvmRules, TheSwitchTableOfEcjIsNotAnInput) {
  write("T.java", R"(class T {
    enum Side { LEFT, RIGHT }
    static int right(Side s) { if (s != null) switch (s) { case LEFT: return -1; case RIGHT: return 1; } return 0; }
    static int wrong(Side s) { if (s != null) switch (s) { case RIGHT: throw new Error(); default: } return 0; }
  })");
  const ToolRun ecj = there("ecj -17 -proc:none -g -nowarn -d out T.java");
  ASSERT_EQ(ecj.exit_code, 0) << ecj.err;
  EXPECT_EQ(checked("T -cp out"), (Verdicts{{"right", "safe"}, {"wrong", "violation"}}));
}

TEST_F(JvmRules, ACauseIsSetOnceAndConstructorsFillInTheStackTrace) {
  write("T.java", R"(class T {
    private static class Loud extends Error { public Throwable fillInStackTrace() { throw new Error(); } }
    static void once() { new Error("a").initCause(new Error()); }
    static void twice() { new Error().initCause(null).initCause(null); }
    static void afterConstructor() { new Error("a", null).initCause(null); }
    static void itself() { Error e = new Error(); e.initCause(e); }
    static void overridden() { new Loud(); }
  })");
  EXPECT_EQ(checked("T.java"), (Verdicts{{"once", "safe"},
                                         {"twice", "violation"},
                                         {"afterConstructor", "violation"},
                                         {"itself", "violation"},
                                         {"fillInStackTrace", "inconclusive"},
                                         {"overridden", "violation"}}));
}

TEST_F(JvmRules, InductionDoesNotTakeAMethodNamedInitForAConstructor) {
  write("T.java", R"(class T {
    int d;
    private void init() { d = 1; }
    private void init(int to) { d = to; }
    private void init$x() { d = 0; }
    int overloaded(int n) { init(); for (int i = 0; i < n; i++) if (i == 900) init(0); return 1 / d; }
    int spelled(int n) { init(); for (int i = 0; i < n; i++) if (i == 900) init$x(); return 1 / d; }
  })");
  EXPECT_EQ(checked("T.java --bounds fixed"),
            (Verdicts{{"overloaded", "inconclusive"}, {"spelled", "inconclusive"}}));
}

// Raised bounds find the defect and run out of work, and induction proves the rest of the method.
TEST_F(JvmRules, ADefectOfAnAttemptThatWasStoppedIsReported) {
  write("T.java", R"(class T {
    static int m(int mask, int n) {
      int sum = 0;
      for (int i = 0; i < n; i++) {
        if ((mask >> i & 1) == 1) sum++;
        if (sum % 2 == 0 && (mask >>> (30 - i) & 1) == 1) sum += 4;
      }
      assert n <= 5;
      return sum;
    }
  })");
  EXPECT_EQ(checked("T.java"), (Verdicts{{"m", "violation"}}));
}

TEST_F(JvmRules, CandidatesOfASearchThatWasStoppedAreNotInvariants) {
  write("T.java", R"(class T {
    private final int[] items;
    private int at;
    T(int[] given) { items = given == null ? new int[0] : given.clone(); }
    int current() { return items[at]; }
    String shown() { return String.format("%d/%d", at, items.length); }
  })");
  for (const char* work : {"300000", "1000000"})
    EXPECT_EQ(checked(fmt::format("T.java --find-invariants --max-work {}", work))["current"],
              "violation")
        << work;
}

TEST_F(JvmRules, ThePageHasTheVerdictOfCheckOnContracts) {
  write("T.java", "class T {\n  //@ ensures \\result > 0;\n  static int m() { return 0; }\n}\n");
  EXPECT_EQ(checked("T.java"), (Verdicts{{"m", "violation"}}));
  EXPECT_EQ(there(R"(heapsum view T.java -o p.html && grep -q '"verdict": *"violation"' p.html)")
                .exit_code,
            0);
}

}  // namespace
}  // namespace heapsum::testing::jvm_rules_test
