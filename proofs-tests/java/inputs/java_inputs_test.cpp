// SPDX-License-Identifier: Apache-2.0
// Inputs of Java as people see them: what is said of them, how long texts are, and how tests make them.
#include <string>

#include <gtest/gtest.h>

#include "java/java_tests.hpp"
#include "tool_run.hpp"

namespace heapsum::testing {
namespace {

bool has(const std::string& text, const std::string& words) {
  return text.find(words) != std::string::npos;
}

TEST(JavaInputs, WhatIsAssumedIsSaid) {
  HS_NEEDS_JDK();
  const std::string said = heapsum({"check", "examples/invariants/Ring.java", "-v"}).out;
  EXPECT_TRUE(has(said, "The code of Ring keeps this true") &&
              has(said, "\n  size <= items.length\n"))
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

TEST(JavaInputs, NoDefectIsConfirmedThatNeedsAMisplacedKey) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string source = folder.write("Keyed.java", R"(import java.util.*; class Keyed {
  record Point(int x) implements Comparable<Point> { public int compareTo(Point o) { return Integer.compare(x, o.x); } }
  static void points(HashMap<Point, String> m) { if (m != null && m.size() == 1) for (Point p : m.keySet()) assert m.containsKey(p); }
  static class Down implements Comparator<Integer> { public int compare(Integer a, Integer b) { return a == null || b == null ? 0 : b.compareTo(a); } }
  static void down(PriorityQueue<Integer> q) { if (q != null && q.comparator() instanceof Down && q.size() == 2) assert q.poll() >= q.poll(); }
  static void ordered(TreeSet<Point> s) { if (s != null && s.comparator() == null && s.size() == 2) assert s.first().x < s.last().x; }
  static void heap(PriorityQueue<Point> q) { if (q != null && q.comparator() == null && q.size() == 2) assert q.poll().x <= q.poll().x; } })");
  const nlohmann::json found =
      nlohmann::json::parse(heapsum({"check", source, "--class", "Keyed", "--report", "json"}).out);
  EXPECT_EQ(found["defects"].size(), 0U);
  EXPECT_EQ(found["unconfirmed"].size(), 4U);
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

TEST(JavaInputs, WhatSmallInputsShowIsFoundWhereTheTimeRunsOut) {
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
  const ToolRun run =
      heapsum({"check", source, "--entry", "between", "--merge", "none", "--timeout", "20"});
  EXPECT_TRUE(has(run.out, "--timeout 20 stopped") && has(run.out, "Wide.java:7:")) << run.out;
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
  const ToolRun run = heapsum({"testgen", source, "-o", folder.path("out"), "--timeout", "600"});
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
                               "shifted", "-o", folder.path()});
  EXPECT_TRUE(has(run.out, "1 test generated, 1 compiled, 1 passed")) << run.out;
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
}  // namespace heapsum::testing
