// SPDX-License-Identifier: Apache-2.0
// The second opinion of a JVM on the verdicts of `check` and `equiv`. All other tests run without it.
#include "java/java_tests.hpp"

namespace heapsum::testing::second_opinion_test {
namespace {

/// Runs the command on a class with these members.
ToolRun opinion(const std::string& members, std::vector<std::string> words) {
  const ScratchFolder folder;
  words.insert(words.end(), {folder.write("T.java", "class T {" + members + "}"),
                             "--second-opinion", "on", "--max-work", "300000"});
  return heapsum(words);
}

// The model of intern knows only the program's constants, and a JVM has "java" in its pool.
const std::string kBeyondModels = R"(
    static String word() { return "ja".concat("va"); }
    static boolean f(int n) { String s = word(); return s.intern() == s; }
    static boolean g(int n) { return true; }
    static void h(int n) { assert f(n); })";

TEST(SecondOpinion, AFailureThatContradictsAProofAsksForAReport) {
  HS_NEEDS_JDK();
  for (const ToolRun& run : {opinion(kBeyondModels, {"check", "--entry", "h"}),
                             opinion(kBeyondModels, {"equiv", "--entry", "f=g"})}) {
    EXPECT_EQ(run.exit_code, 10) << run.out << run.err;
    EXPECT_TRUE(says(run, "heapsum was wrong")) << run.out;
  }
}

TEST(SecondOpinion, NothingRunsWithoutTheSandbox) {
  HS_NEEDS_JDK();
  for (const char* replay : {"off", "trusted"})
    EXPECT_EQ(opinion(kBeyondModels, {"check", "--entry", "h", "--replay", replay}).exit_code, 0);
}

TEST(SecondOpinion, TheRealFunctionsOfMathGiveCounterexamples) {
  HS_NEEDS_JDK();
  for (const char* method : {"static void f(double x) { assert !(Math.cos(x) < -0.6); }",
                             "static void f(double b, double e) { if (b > 1.25 && b < 8 && e > "
                             "2.25 && e < 8) assert Math.pow(b, e) < b + e; }"}) {
    const ToolRun run = opinion(method, {"check"});
    EXPECT_EQ(run.exit_code, 10) << run.out << run.err;
    EXPECT_FALSE(says(run, "heapsum was wrong")) << run.out;
  }
}

TEST(SecondOpinion, AssumptionsAcceptedBoundsAndOmittedKindsAreKept) {
  HS_NEEDS_JDK();
  const ToolRun run = opinion(
      R"(
      int size;
      boolean ok() { return size == 2; }
      void held() { assert size == 2; }
      static void assumed(int n) { heapsum.Any.assume(n == 3); assert n == 3; }
      static void loop(int n) { for (int i = 0; i < n; i++) assert i < 6; }
      static void array(int n) { int[] fixed = new int[2000]; assert new int[n].length < 5; }
      static int omitted(int n) { return 1 / n; })",
      {"check", "--assume-method", "ok", "--accept", "k,unwind,arrays", "--bounds", "fixed",
       "--property", "assertion"});
  EXPECT_EQ(run.exit_code, 0) << run.out << run.err;
}

TEST(SecondOpinion, UnsupportedCodeDiffersOnlyIfTheDifferenceRepeats) {
  HS_NEEDS_JDK();
  const std::string members = R"(
      static long sum(int n) { var c = new java.util.zip.CRC32(); c.update(n); return c.getValue(); }
      static long next(int n) { return sum(n + 1); }
      static long id(int n) { return new Thread().getId(); }
      static long same(int n) { return id(n); })";
  EXPECT_EQ(opinion(members, {"equiv", "--entry", "sum=next"}).exit_code, 10);
  EXPECT_EQ(opinion(members, {"equiv", "--entry", "id=same"}).exit_code, 5);
}

}  // namespace
}  // namespace heapsum::testing::second_opinion_test
