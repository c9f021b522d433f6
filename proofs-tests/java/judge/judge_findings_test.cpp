// SPDX-License-Identifier: Apache-2.0
// Wrong claims that the JVM judge found, each as a small program with its right answer.
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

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

/// Returns the verdicts of the entries with this name, one after the other.
std::string verdict_of(const nlohmann::json& report, const std::string& entry) {
  std::string all;
  for (const nlohmann::json& m : report["methods"])
    if (m["entry"] == entry) all += m["verdict"].get<std::string>();
  return all;
}

int exit_code_of(const std::string& target, std::vector<std::string> options = {}) {
  options.insert(options.begin(), {"check", target, "--timeout", "0", "--replay", "off"});
  return heapsum(options).exit_code;
}

TEST(JudgeFindings, TwoObjectsOfTheInputMayBeEqualWithoutBeingIdentical) {
  HS_NEEDS_JDK();
  const nlohmann::json found = checked_java(R"(class T<E> {
    private E held;
    void hold(E e) { held = e; }
    static void direct(Object a, Object b) { if (a != null && a.equals(b)) assert a == b; }
    void field(E e) { assert java.util.Objects.equals(e, held) == (e == held); }
    static void library(Object a, Object b) { if (a != b) assert !java.util.Collections.singletonList(a).contains(b); }
    static void converse(Object a, Object b) { if (a != null && a == b) assert a.equals(b); }
  })",
                                            {"--timeout", "0"});
  for (const char* entry : {"T.direct", "T.field", "T.library"})
    EXPECT_EQ(verdict_of(found, entry), "violation") << entry;
  EXPECT_EQ(verdict_of(found, "T.converse"), "safe");
}

TEST(JudgeFindings, AChosenMethodIsCheckedOnSubclassesWithAndWithoutJml) {
  HS_NEEDS_JDK();
  for (const std::string clause : {"", "/*@ requires n > 0; @*/"}) {
    const ScratchFolder folder;
    const std::string file =
        folder.write("T.java", "class T { int parts() { return 1; } " + clause +
                                   " int share(int n) { return n / parts(); } } class None extends "
                                   "T { int parts() { return 0; } }");
    EXPECT_EQ(exit_code_of(file, {"--include", "T.share"}), 10) << clause;
    EXPECT_EQ(exit_code_of(file, {"--entry", "T.share"}), 10) << clause;
    EXPECT_EQ(exit_code_of(file, {"--class", "T"}), 10) << clause;
    EXPECT_EQ(exit_code_of(file, {"--exclude", "None"}), 0) << clause;
    const nlohmann::json found = checked_java(content(file), {"--timeout", "0", "--replay", "off"});
    EXPECT_EQ(verdict_of(found, "T.share"), "inconclusive") << clause;
    EXPECT_EQ(verdict_of(found, "None.share"), "violation") << clause;
  }
}

TEST(JudgeFindings, ASubclassInAnotherFileInheritsAMethodWithItsContract) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string file = folder.write("T.java", R"(class T {
    int parts() { return 1; }
    //@ requires n > 0;
    //@ ensures \result > 0;
    int share(int n) { return 1 / n + parts(); }
  })");
  for (const auto& [parts, exit_code] : {std::pair("2", 0), std::pair("0", 10)}) {
    const std::filesystem::path other = folder.write(
        "U.java", std::string("class U extends T { int parts() { return ") + parts + "; } }");
    EXPECT_EQ(exit_code_of(file), exit_code) << parts;
    EXPECT_EQ(exit_code_of(other.parent_path()), exit_code) << parts;
  }
}

TEST(JudgeFindings, JmlHidesNeitherReturnedFunctionsNorUncalledMethods) {
  HS_NEEDS_JDK();
  const std::string members = R"(
    private int parts = 1;
    java.util.function.IntUnaryOperator share() { return n -> parts / n; }
    private static int unused(int n) { return 1 / n; } })";
  const nlohmann::json found =
      checked_java("class T { /*@ ensures true; @*/ void m() { }" + members, {"--timeout", "0"});
  EXPECT_EQ(found["verdict"], "violation");
  ASSERT_EQ(found["assumptions"]["not_checked"].size(), 1U) << found["assumptions"];
  EXPECT_EQ(found["assumptions"]["not_checked"][0]["method"], "T.unused");
  EXPECT_EQ(checked_java("class T { /*@ invariant parts > 0; @*/" + members,
                         {"--timeout", "0"})["verdict"],
            "inconclusive");
}

TEST(JudgeFindings, AClassThatIsGivenByItsNameHasTheSubclassesOfItsFolder) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string file = folder.write("T.java", R"(class T {
    int parts() { return 1; }
    int own(int n) { return n / parts(); }
    static int given(T t) { return t == null ? 0 : 1 / t.parts(); }
  }
  class None extends T { int parts() { return 0; } }
  class Unrelated { static int half(int n) { return n / 2; } })");
  ASSERT_EQ(shell("javac " + file).exit_code, 0);
  const std::string classes = std::filesystem::path(file).parent_path();
  EXPECT_EQ(exit_code_of("T", {"-cp", classes, "--include", "own"}), 10);
  EXPECT_EQ(exit_code_of("T", {"-cp", classes, "--entry", "given"}), 10);
  EXPECT_EQ(exit_code_of("Unrelated", {"-cp", classes}), 0);
  const std::string jar = folder.path("all.jar");
  ASSERT_EQ(shell("cd " + classes + " && jar cf " + jar + " *.class").exit_code, 0);
  EXPECT_EQ(exit_code_of("T", {"-cp", jar, "--include", "own"}), 10);
  EXPECT_EQ(exit_code_of("Unrelated", {"-cp", jar}), 0);
}

TEST(JudgeFindings, AMethodIsComparedOnASubclassThatInheritsItThroughABridge) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string head =
      "public class T extends Base { int parts() { return 0; } } class Base { int parts() { return "
      "1; } public int m() { return ";
  EXPECT_EQ(heapsum({"equiv", folder.write("old/T.java", head + "1; } }"),
                     folder.write("new/T.java", head + "parts(); } }"), "--timeout", "0"})
                .exit_code,
            10);
}

}  // namespace
}  // namespace heapsum::testing::judge_findings_test
