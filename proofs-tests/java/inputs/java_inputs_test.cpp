// SPDX-License-Identifier: Apache-2.0
// Inputs of Java as people see them: what is said of them, how long texts are, and how tests make them.
#include <string>

#include <gtest/gtest.h>

#include "java/java_tests.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::java_inputs_test {
namespace {

bool has(const std::string& text, const std::string& words) {
  return text.find(words) != std::string::npos;
}

TEST(JavaInputs, WhatIsAssumedIsSaid) {
  HS_NEEDS_JDK();
  const std::string said = heapsum({"check", "examples/invariants/Ring.java", "-v"}).out;
  EXPECT_TRUE(has(said, "Proved from the code of Ring") && has(said, "\n  size <= items.length\n"))
      << said;
}

TEST(JavaInputs, AMethodThatAnswersAnythingMayPutAnythingIntoAField) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string source = folder.write("Meter.java", R"(class Meter {
    private int last = 1;
    int read() { return 1; }
    void take() { last = read(); }
    int rate() { read(); return 60 / last; } })");
  EXPECT_EQ(heapsum({"check", source, "--entry", "rate"}).exit_code, 0);
  EXPECT_EQ(heapsum({"check", source, "--entry", "rate", "--unknown", "Meter.read"}).exit_code, 10);
}

TEST(JavaInputs, NoDefectIsToldThatNeedsAMisplacedKey) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string source = folder.write("Keyed.java", R"(import java.util.*; class Keyed {
  record Point(int x) implements Comparable<Point> { public int hashCode() { return x; } public int compareTo(Point o) { return Integer.compare(x, o.x); } }
  static void points(HashMap<Point, String> m) { if (m != null && m.size() == 1) for (Point p : m.keySet()) assert m.containsKey(p); }
  static class Down implements Comparator<Integer> { public int compare(Integer a, Integer b) { return a == null || b == null ? 0 : b.compareTo(a); } }
  static void down(PriorityQueue<Integer> q) { if (q != null && q.comparator() instanceof Down && q.size() == 2) assert q.poll() >= q.poll(); }
  static final class Name { final int[] text; Name(int[] t) { text = t; } public int hashCode() { return text.length; } }
  static void names(HashSet<Name> s) { if (s != null && s.size() == 1) for (Name n : s) if (n != null) n.hashCode(); }
  static void ordered(TreeSet<Point> s) { if (s != null && s.comparator() == null && s.size() == 2) assert s.first().x < s.last().x; }
  static void heap(PriorityQueue<Point> q) { if (q != null && q.comparator() == null && q.size() == 2) assert q.poll().x <= q.poll().x; } })");
  const nlohmann::json found =
      nlohmann::json::parse(heapsum({"check", source, "--class", "Keyed", "--report", "json"}).out);
  EXPECT_EQ(found["defects"].size(), 0U);
  EXPECT_EQ(found["unconfirmed"].size(), 0U);
  EXPECT_EQ(found["methods"].size(), 5U);
  for (const auto& m : found["methods"])
    EXPECT_TRUE(has(m["reasons"].dump(), "only on collections")) << m;
  HS_NEEDS_JUNIT();
  const ToolRun run = heapsum({"testgen", source, "--class", "Keyed", "-o", folder.path("out")});
  EXPECT_TRUE(has(run.out, "KeyedTest.java")) << run.out;
  // The nested classes fail on null.
  for (const std::string& line : lines_of(run.out))
    EXPECT_FALSE(line.starts_with("Keyed.") && has(line, "defects")) << line;
}

TEST(JavaInputs, ADefectThatNeedsTheOrderOfASmallTableIsShownByCalls) {
  HS_NEEDS_JUNIT();
  const ScratchFolder folder;
  const std::string source =
      folder.write("Order.java", R"(class Order { static void first(java.util.HashSet<Integer> s) {
    if (s == null || s.size() != 2) return;
    var all = s.iterator(); Integer a = all.next(), b = all.next();
    assert a == null || b == null || a != 2 || b != 1; } })");
  const ToolRun run = heapsum({"testgen", source, "--cover", "defects", "-o", folder.path("out")});
  const std::string test = shell("cat " + folder.path("out/OrderDefectTest.java")).out;
  EXPECT_TRUE(has(test, ", 2f);") && has(test, "s.add(") && !has(test, "Reflection"))
      << run.out << test;
}

TEST(JavaInputs, CollectionsShareNothingWhereAnInvariantIsAssumed) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string source =
      folder.write("Two.java", R"(class Two { java.util.ArrayList<Object> a, b;
    boolean ok() { return a != null && b != null && a != b && a.size() == 1 && b.size() == 1; }
    void set() { a.set(0, this); b.set(0, null); assert a.get(0) == this; } })");
  const auto code = [&](std::vector<std::string> how) {
    how.insert(how.begin(), {"check", source, "--entry", "set", "--assume-method", "ok", "--accept",
                             "k,arrays"});
    return heapsum(how).exit_code;
  };
  for (const char* how : {"run", "guard", "search"})
    EXPECT_EQ(code({"--invariant", how}), 0) << how;
  EXPECT_EQ(code({"--raw-library"}), 10);
}

TEST(JavaInputs, BoundsRiseUnlessOneIsGiven) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string source = folder.write(
      "Four.java", "class Four { static void f(int[] a) { assert a == null || a.length < 4; } }");
  EXPECT_EQ(heapsum({"check", source}).exit_code, 10);
  EXPECT_EQ(heapsum({"check", source, "--bounds", "fixed"}).exit_code, 5);
  EXPECT_EQ(heapsum({"check", source, "--k", "3"}).exit_code, 5);
}

TEST(JavaInputs, AfterADefectBoundsRiseOnlyOnRequest) {
  HS_NEEDS_JDK();
  const std::string source =
      "class Two { static void f(int n) { assert n != -1;"
      " int j = 0; while (j < n) j++; assert j != 6; } }";
  EXPECT_EQ(checked_java(source)["defects"].size(), 1U);
  EXPECT_EQ(checked_java(source, {"--bounds", "auto"})["defects"].size(), 2U);
}

TEST(JavaInputs, ARecursionThatReadsNoInputGoesBeyondTheBound) {
  HS_NEEDS_JDK();
  const auto verdict = [](const std::string& claim) {
    const std::string source =
        "class Down { static int down(int n) { return n == 0 ? 0 : 1 + down(n - 1); }"
        " static void f() { assert " +
        claim + "; } }";
    return checked_java(source, {"--entry", "f", "--bounds", "fixed", "--induction", "off"})
        .value("verdict", "");
  };
  EXPECT_EQ(verdict("down(20) == 20"), "safe");
  EXPECT_EQ(verdict("down(20) != 20"), "violation");
}

TEST(JavaInputs, APropertyHasItsParametersInTheirRangesAndItsAssumptions) {
  HS_NEEDS_JUNIT();
  const ScratchFolder folder;
  const std::string range =
      folder.write("InRange.java", R"(package com.pholser.junit.quickcheck.generator;
    @java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy.RUNTIME) public @interface InRange {
      int minInt() default 0; int maxInt() default 0; double minDouble() default 0; double maxDouble() default 0;
      String min() default ""; String max() default ""; Thread.State[] others() default {}; })");
  ASSERT_EQ(shell("javac -d " + folder.path() + " " + range).exit_code, 0);
  const std::string source = folder.write(
      "Laws.java", R"(import com.pholser.junit.quickcheck.generator.InRange; class Laws {
    void digit(long other, @InRange(others = {Thread.State.NEW}, minInt = 0, maxInt = 9) int d) { assert d >= 0 && d <= 9; }
    void least(@InRange(minInt = 0, maxInt = 9) int d) { assert d != 0; }
    void greatest(@InRange(min = "-5", max = "5") long n) { assert n != 5; }
    void other(@InRange(minInt = 1) int d, int free) { assert free > 0; }
    void written(@InRange(min = "-5", max = "5") long n, @InRange(min = "a", max = "z") char c) { assert n >= -5 && n < 6 && c >= 'a' && c <= 'z'; }
    void share(@InRange(minDouble = 0.5, maxDouble = 1) double x) { assert x >= 0.5 && x < 1; }
    void four(int n) { org.junit.Assume.assumeTrue(n > 0); org.junit.Assert.assertTrue(n != 0); }
    void five(int n) { org.junit.jupiter.api.Assumptions.assumeTrue(n > 0, "positive"); assert n != 0; }
    void behind(int n) { org.junit.Assume.assumeTrue(n > 0); org.junit.Assert.assertTrue(n != 3); } })");
  std::string path = folder.path();
  for (const char* jar : {"junit4", "hamcrest", "junit-jupiter-api", "junit-platform-commons",
                          "opentest4j", "apiguardian-api"})
    path += std::string(":/usr/share/java/") + jar + ".jar";
  const ToolRun run = heapsum({"check", source, "-cp", path, "--report", "json"});
  const nlohmann::json found = nlohmann::json::parse(run.out);
  std::string failing;
  for (const auto& m : found["methods"])
    if (m["verdict"] == "violation") failing += m["entry"].get<std::string>() + " ";
  EXPECT_EQ(failing, "Laws.least Laws.greatest Laws.other Laws.behind ") << run.err;
  EXPECT_TRUE(found["unconfirmed"].empty());
}

TEST(JavaInputs, AConstantThatTheMachineSaysIsUnknownAndConfirmsNothing) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string source = folder.write("Settings.java", R"(class Settings {
    static final int CORES = Runtime.getRuntime().availableProcessors();
    static final String HOME = System.getProperty("java.home");
    static int share(int x) { return CORES / x; }
    static int each(int x) { return x / CORES; }
    static int atHome(int x) { return HOME == null ? 0 : 1 / x; } })");
  const nlohmann::json found =
      nlohmann::json::parse(heapsum({"check", source, "--report", "json"}).out);
  ASSERT_EQ(found["defects"].size(), 2U);
  ASSERT_EQ(found["unconfirmed"].size(), 1U);
  EXPECT_EQ(found["unconfirmed"][0]["entry"], "Settings.each");
}

TEST(JavaInputs, AWriteFarIntoAnArrayIsNotShownToKeepAFrame) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string source = folder.write("Far.java", R"(class Far {
    //@ assignable \nothing;
    static void writes(int[] a) { if (a.length > 500) a[500] = 1; }
    //@ assignable \nothing;
    static int reads(int[] a) { return a.length > 500 ? a[500] : 0; } })");
  EXPECT_EQ(heapsum({"check", source, "--entry", "writes"}).exit_code, 5);
  EXPECT_EQ(heapsum({"check", source, "--entry", "reads"}).exit_code, 0);
}

TEST(JavaInputs, ASourceNeedsNoClassOfItsName) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const ToolRun run = heapsum(
      {"check",
       folder.write(
           "notes.java",
           "class A { int f(int x) { return x; } } class B { int g(int x) { return 1 / x; } }")});
  EXPECT_TRUE(has(run.out, "A.f  safe") && has(run.out, "B.g  violation")) << run.out << run.err;
}

// The model of TreeSet.remove calls a method that only Map declares.
TEST(JavaInputs, WhatAModelCallsHasABodyInEachClassThatInheritsIt) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string source = folder.write("Sets.java", R"(import java.util.*; class Sets {
    static int f(int x) { new TreeSet<Integer>().remove(1); return Collections.emptyMap().size() / x; } })");
  const ToolRun run = heapsum({"check", source});
  EXPECT_EQ(run.exit_code, 10) << run.err;
}

TEST(JavaInputs, TextsHaveABoundOfTheirOwn) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string source = folder.write("Door.java", R"(class Door {
    static void word(String s) { assert !"password".equals(s); }
    static void code(int[] a) { assert a == null || a.length < 4; } })");
  const auto fails = [&](const char* method, const char* length) {
    return heapsum({"check", source, "--entry", method, "--max-string-length", length}).exit_code ==
           10;
  };
  EXPECT_TRUE(fails("word", "8"));
  EXPECT_FALSE(fails("word", "7"));
  EXPECT_FALSE(fails("code", "8"));
}

TEST(JavaInputs, WhatSmallInputsShowIsFoundWhereTheWorkRunsOut) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string source = folder.write("Wide.java", R"(class Wide {
    static void bits(long n) { for (int i = 0; i < 60; i++) if ((n >> i & 1) == 0) seen++; }
    static int seen;
    static void between(int[] a, long n, int way) {
      if (a == null) return;
      if (way < 0) { if (a.length == 3) bits(n); }
      else if (way == 0) throw new IllegalStateException();
      else if (a.length == 3) bits(n);
    } })");
  const ToolRun run = heapsum({"check", source, "--entry", "between", "--merge", "none",
                               "--induction", "off", "--max-work", "200000"});
  EXPECT_TRUE(has(run.out, "--max-work 200000 stopped") && has(run.out, "Wide.java:7:")) << run.out;
}

TEST(JavaInputs, TestsMakeCollectionsByTheirMethods) {
  HS_NEEDS_JUNIT();
  const ScratchFolder folder;
  std::string methods;
  for (const std::string c :
       {"ArrayList", "LinkedList", "ArrayDeque", "PriorityQueue", "HashSet", "TreeSet", "Stack"})
    methods +=
        "static void in" + c + "(" + c +
        "<Integer> all) { assert all == null || all.size() != 1 || all.iterator().next() != 7; }\n";
  for (const std::string c : {"HashMap", "LinkedHashMap", "TreeMap"})
    methods +=
        "static void in" + c + "(" + c +
        "<Integer, String> all) { assert all == null || all.size() != 1 || all.get(7) == null; }\n";
  const std::string source =
      folder.write("Sevens.java", "import java.util.*;\nclass Sevens {\n" + methods + "}\n");
  const ToolRun run = heapsum(
      {"testgen", source, "--cover", "defects", "-o", folder.path("out"), "--timeout", "0"});
  const auto count = [&](const std::string& words) {
    return std::stoi(
        shell("grep -cF '" + words + "' " + folder.path("out/SevensDefectTest.java")).out);
  };
  EXPECT_EQ(count("assertThrows(AssertionError"), 10) << run.out;
  EXPECT_GE(count("all.add("), 7);
  EXPECT_GE(count("all.put("), 3);
  EXPECT_EQ(count("Reflection"), 0)
      << shell("grep -B4 -A3 Reflection " + folder.path("out/SevensDefectTest.java")).out;
}

TEST(JavaInputs, TestsPutLambdasIntoFinalFields) {
  HS_NEEDS_JUNIT();
  const ScratchFolder folder;
  const ToolRun run = heapsum({"testgen", "proofs-tests/java/inputs/Lambdas.java", "--entry",
                               "shifted", "--cover", "paths", "-o", folder.path()});
  EXPECT_TRUE(has(run.out, "2 tests generated, 2 compiled, 2 passed")) << run.out;
}

TEST(JavaObjects, ThePoolAndPlainObjectsAreAsInJava) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string source =
      folder.write("Main.java", R"(class Main { public static void main(String[] words) {
    String a = new StringBuilder("qz").reverse().append(17).toString(), b = new String(a);
    Object constant = "wq", o = new Object(), ints = new int[1];
    System.out.println((a.intern() == a) + " " + (b.intern() == a) + " " + (b.intern() == b) + " " + (new String("wq").intern() == constant));
    System.out.println(o.toString().equals("java.lang.Object@" + Integer.toHexString(o.hashCode())));
    System.out.println(("" + ints).equals("[I@" + Integer.toHexString(System.identityHashCode(ints))));
    java.lang.ref.Reference<Object> weak = new java.lang.ref.WeakReference<>(o), soft = new java.lang.ref.SoftReference<>(o);
    weak.clear();
    System.out.println(weak.get() + " " + (soft.get() == o));
  } })");
  const ToolRun java = shell("java " + source), ours = heapsum({"run", source});
  ASSERT_EQ(java.exit_code, 0) << java.err;
  EXPECT_EQ(ours.out.substr(0, java.out.size()), java.out) << ours.err;
}

}  // namespace
}  // namespace heapsum::testing::java_inputs_test
