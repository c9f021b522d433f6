// SPDX-License-Identifier: Apache-2.0
// No option turns a failure that it covers into "safe", or a guess into a violation.
#include "../contracts/verdicts.hpp"

namespace heapsum::testing::covered_failures_test {
namespace {

TEST(CheckOptions, APropertyCoversItsFailuresWhereverTheyStand) {
  HS_NEEDS_JDK();
  expect_named_verdicts(checked_java(R"(class T {
  static int n;
  int m;
  static void elseWrong(int a) { if (a > 0) { assert a > 1; } else { n++; } }
  static void loopWrong(int a) { while (a == 1) { a++; assert false; } }
  static void breakWrong(int a) { switch (a) { case 1: assert false; break; default: n++; } }
  static void messageWrong(int a) { assert a > 0 : a < 0 ? "below" : "zero"; }
  static void thrownWrong() { throw new AssertionError(); }
  static int finallyWrong(int a) { try { return 1 / a; } finally { n++; } }
  static int otherKind(T t) { try { return t.m; } finally { n++; } }
  static void onPurpose() { throw new ArithmeticException(); }
  static void caught() { assert n == n; try { throw new AssertionError(); } catch (AssertionError e) {} }
})",
                                     {"--property", "assertion,division"}),
                        9);
}

TEST(CheckOptions, WithoutAJvmAGuessedResultOfMathIsNotAViolation) {
  HS_NEEDS_JDK();
  const auto found = checked_java(R"(class T {
  static void guessed(double x) { if (x == 1) assert Math.sin(x) > 0; }
  static double exact(int a) { return Math.sin(1 / a); }
})",
                                  {"--replay", "off"});
  EXPECT_NE(found["methods"][0]["verdict"], "violation");
  EXPECT_EQ(found["methods"][1]["verdict"], "violation");
}

TEST(CheckOptions, AnObjectOfTheCompetitionComesFromItsFactory) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string file = folder.write("Verifier.java", R"(package org.sosy_lab.sv_benchmarks;
class Verifier {
  static <R> R nondetObject(java.util.function.Supplier<R> factory) { return factory.get(); }
}
class Task {
  static void use() { assert Verifier.nondetObject(Object::new) != null; }
})");
  const std::string classes = folder.path("classes");
  const ToolRun run = shell("javac -g -d " + classes + " " + file +
                            " && heapsum check org.sosy_lab.sv_benchmarks.Task -cp " + classes);
  EXPECT_EQ(run.exit_code, 0) << run.out << run.err;
}

}  // namespace
}  // namespace heapsum::testing::covered_failures_test
