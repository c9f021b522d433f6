// SPDX-License-Identifier: Apache-2.0
// Wrong claims that the JVM judge found, each as a small program with its right answer.
#include <string>

#include <gtest/gtest.h>

#include "java/java_tests.hpp"

namespace heapsum::testing::judge_findings_test {
namespace {

std::string standing_of_divisions(const nlohmann::json& report) {
  std::string all;
  for (const nlohmann::json& p : report["properties"])
    if (p["kind"] == "division by zero") all += p["standing"].get<std::string>();
  return all;
}

TEST(JudgeFindings, AFailureBeyondTheBoundsThatIsThrownAgainDoesNotPass) {
  HS_NEEDS_JDK();
  for (const char* guarded :
       {"synchronized (T.class) { x = 1 / a; }", "try { x = 1 / a; } finally { x = 2; }"}) {
    const nlohmann::json found =
        checked_java(std::string("class T { static int x; static void m(int a, int n) { for (int i "
                                 "= 0; i < n; i++) if (i == 50) ") +
                         guarded + " } }",
                     {"--bounds", "fixed", "--timeout", "0"});
    EXPECT_EQ(standing_of_divisions(found), "open") << guarded;
  }
}

TEST(JudgeFindings, ALineOfALambdaThatIsNotCheckedDoesNotPass) {
  HS_NEEDS_JDK();
  const nlohmann::json found = checked_java(R"(class T {
    static java.util.function.IntSupplier share(int n) { return () -> 12 / n; }
    static int third() { return share(3).getAsInt(); }
  })",
                                            {"--timeout", "0"});
  EXPECT_EQ(standing_of_divisions(found), "open") << found.dump(1);
}

TEST(JudgeFindings, AnObjectMayBeAStringWhereOnlyALiteralNamesThatClass) {
  HS_NEEDS_JDK();
  const nlohmann::json found = checked_java(R"(class T {
    static int m(Object o, int zero) { return java.util.Collections.singletonList(o).contains("a") ? 1 / zero : 0; }
  })",
                                            {"--timeout", "0"});
  EXPECT_EQ(found["verdict"], "violation") << found["methods"].dump(1);
}

TEST(JudgeFindings, AnInterfaceOfTheJdkStandsForAllImplementationsOfTheProgramIfForOne) {
  HS_NEEDS_JDK();
  const nlohmann::json found = checked_java(R"(import java.util.function.IntSupplier;
  class T {
    static class One implements IntSupplier { public int getAsInt() { return 1; } }
    static class Zero implements IntSupplier { public int getAsInt() { return 0; } }
    static int m(IntSupplier s) { return s == null ? new One().getAsInt() : 1 / s.getAsInt(); }
  })",
                                            {"--timeout", "0", "--entry", "m"});
  EXPECT_EQ(standing_of_divisions(found), "fail") << found.dump(1);
}

TEST(JudgeFindings, AClassOfTheProgramImplementsATypeThroughAClassOfTheJdkThatNoCodeNames) {
  HS_NEEDS_JDK();
  const nlohmann::json found = checked_java(R"(class T {
    static class Odd extends java.util.AbstractQueue<Object> {
      public int size() { return -1; }
      public java.util.Iterator<Object> iterator() { return null; }
      public boolean offer(Object o) { return false; }
      public Object poll() { return null; }
      public Object peek() { return null; }
    }
    static int m(java.util.Queue<Object> q, int zero) { return q != null && q.size() < 0 ? 1 / zero : 0; }
  })",
                                            {"--timeout", "0", "--entry", "m"});
  EXPECT_EQ(standing_of_divisions(found), "fail") << found.dump(1);
}

TEST(JudgeFindings, ClassIsInstanceKnowsTheSupertypesOfPlainObjectsAndArrays) {
  HS_NEEDS_JDK();
  const nlohmann::json found = checked_java(R"(class T {
    static void object() { assert Object.class.isInstance(new Object()); }
    static void string() { assert java.io.Serializable.class.isInstance("a"); }
    static void array() { assert !Cloneable.class.isInstance(new int[0]); }
  })",
                                            {"--timeout", "0"});
  EXPECT_EQ(found["methods"][0]["verdict"], "safe");
  EXPECT_EQ(found["methods"][1]["verdict"], "safe");
  EXPECT_EQ(found["methods"][2]["verdict"], "inconclusive");
}

TEST(JudgeFindings, TheElementsOfAnArrayThatOnlyACastNamesHaveClasses) {
  HS_NEEDS_JDK();
  const nlohmann::json found = checked_java(R"(class T {
    interface Source { int get(); }
    static Source zero() { return () -> 0; }
    static int m(Object o) { return o instanceof Source[] all && all.length > 0 && all[0] != null ? 1 / all[0].get() : 0; }
  })",
                                            {"--timeout", "0", "--entry", "m"});
  EXPECT_EQ(standing_of_divisions(found), "fail") << found.dump(1);
}

}  // namespace
}  // namespace heapsum::testing::judge_findings_test
