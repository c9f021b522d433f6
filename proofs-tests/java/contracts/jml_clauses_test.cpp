// SPDX-License-Identifier: Apache-2.0
// Clauses mean what the JML Reference Manual says. Each violation here is reproduced on a JVM.
#include <algorithm>
#include <string>

#include "verdicts.hpp"

namespace heapsum::testing::jml_clauses_test {
namespace {

TEST(JmlClauses, ArithmeticIsExactUnlessAModifierSaysOtherwise) {
  HS_NEEDS_JDK();
  expect_named_verdicts(checked_within_bounds(R"(class T {
  //@ ensures \result == x - y;
  static int lessWrong(int x, int y) { return x - y; }
  //@ requires Integer.MIN_VALUE <= x - y <= Integer.MAX_VALUE;
  //@ ensures \result == x - y;
  static int less(int x, int y) { return x - y; }
  //@ ensures \result == x + y;
  static long wideWrong(long x, long y) { return x + y; }
  //@ requires 0 <= x && 0 <= y && x + y <= Long.MAX_VALUE;
  //@ ensures \result >= x;
  static long wide(long x, long y) { return x + y; }
  //@ ensures \result == Math.abs(x);
  static int absWrong(int x) { return x < 0 ? -x : x; }
  //@ ensures \result == Integer.valueOf(x).intValue() + 1;
  static int untypedWrong(int x) { return x + 1; }
  //@ ensures \result == x + 1; spec_java_math
  static int wraps(int x) { return x + 1; }
  //@ ensures \result == \java_math(-x) && \result == (int) (0 - x);
  static int negated(int x) { return -x; }
  //@ ensures Long.MAX_VALUE * 4L > Long.MAX_VALUE && Long.MIN_VALUE * 3L - 1 < 2L * Long.MIN_VALUE;
  static void products() {}
  //@ ensures Integer.signum(x + 1) < 2;
  static void argumentOpen(int x) {}
})"),
                        10);
  EXPECT_EQ(checked_java("class T { /*@ ensures \\result == -x; @*/ int m(int x) { return -x; } }",
                         {"--spec-java-math"})["verdict"],
            "safe");
}

TEST(JmlClauses, ModifiersKeysAndDefaultsAreThoseOfTheManual) {
  HS_NEEDS_JDK();
  expect_named_verdicts(checked_within_bounds(R"(class T {
  /*@ nullable_by_default @*/ static class Loose {
    static int lengthWrong(int[] a) { return a.length; }
    static Object nothing() { return null; }
  }
  static int rowsWrong(int /*@ nullable @*/ [] a) { return a.length; }
  /*@ requires true; nullable @*/ static String late() { return null; }
  /*+ESC@ ensures \result; @*/ static boolean keyedWrong() { return false; }
  //@ exceptional_behavior requires n < 0;
  static void refuses(int n) { throw new IllegalStateException(); }
  //@ requires isTrue != 0; also requires isTrue > 5;
  static int part(int isTrue) { return 1; }
  static int callWrong() { return part(0); }
  //@ requires (* n is not zero *);
  static int droppedOpen(int n) { return 1 / n; }
  //@Override
  public boolean equals(Object other) { return other == this; }
})"),
                        10);
}

TEST(JmlClauses, WhatPeopleWriteIsChecked) {
  HS_NEEDS_JDK();
  expect_named_verdicts(checked_within_bounds(R"(import java.util.List;
class T {
  private int cents; //@ in money;
  //@ model int money; represents money = cents / 100;
  //@ ghost int calls = 0;
  //@ requires calls < 9; assigns money, calls;
  //@ ensures money == 2 && calls == \old(calls) + 1
  void fill() { cents = 250; /*@ set calls++; @*/ }
  //@ assigns money; //@ ensures money == 3;
  void fillWrong() { cents = 250; }
  //@ requires \forall int k; 0 <= k < a.length; a[k] != 0;
  //@ requires a.length > 0
  //@ ensures \result <= (\max int k; 0 <= k < a.length; a[k]) && \result >= (\min int k; 0 <= k < a.length; a[k]);
  static int first(int[] a) { return a[0]; }
  //@ ensures \result == (\product int k; 1 <= k <= 4; k) + (\num_of int k; 0 <= k < 5; k % 2 == 0);
  static int folds() { return 27; }
  //@ ensures \forall int k; n < k <= Integer.MAX_VALUE && k < 0; false;
  //@ requires n == Integer.MAX_VALUE;
  static void emptyRange(int n) {}
  /*@ requires 0 <= n < 9; old int twice = 2 * n;
    @ {| requires n < 5; ensures \result == twice; also requires n >= 5; ensures \result == 0; |} @*/
  static int nested(int n) { return n < 5 ? n + n : 0; }
  /*@ requires 0 <= n < 9; {| requires n < 5; also requires n >= 5; ensures \result == 0; |} @*/
  static int nestedWrong(int n) { return n < 6 ? 1 : 0; }
  //@ requires a.length == 3; assignable a[1..2];
  static void tail(int[] a) { a[1] = a[2] = 0; }
  //@ requires a.length == 3; assignable a[1..2];
  static void tailWrong(int[] a) { a[0] = 0; }
  //@ requires \forall int r; 0 <= r < rows.size(); rows.get(r) != null && rows.get(r).length() >= 0;
  static void typed(List<String> rows) {}
  static void body(int n) {
    //@ ghost int before = n;
    n = 0;
    //@ assert before == \old(n) && n == 0;
  }
})"),
                        11);
}

TEST(JmlClauses, APostconditionThatHoldsPassesAndDefaultsAreNamed) {
  HS_NEEDS_JDK();
  const auto found = checked_java(
      "class T { /*@ ensures \\result > 0; @*/ static int m(int[] a) throws Exception { return 1; "
      "} }");
  EXPECT_TRUE(std::ranges::any_of(found["properties"], [](const nlohmann::json& p) {
    return p["kind"] == "postcondition failure" && p["standing"] == "pass";
  })) << found["properties"].dump(1);
  for (const char* fact : {"jml-non-null", "jml-throws"})
    EXPECT_NE(found.dump().find(fact), std::string::npos) << fact;
}

}  // namespace
}  // namespace heapsum::testing::jml_clauses_test
