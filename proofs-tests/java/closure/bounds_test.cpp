// SPDX-License-Identifier: Apache-2.0
// The sizes and the hints that `check --inputs built` prints (docs/reference/java-commands.md).
#include <string>
#include <vector>

#include "../../cli/reading/folder.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::bounds_test {
namespace {

constexpr const char* kClosed = "No sequence of public calls fails";
constexpr const char* kOptions = " --inputs built --second-opinion off -j 1 --timeout 0 ";
const std::string kStack =
    "private static final class Cell { Object item; Cell next; } private Cell top; private int "
    "size; public void push(Object t) { Cell c = new Cell(); c.item = t; c.next = top; top = c; "
    "size++; } ";

class Bounds : public ::testing::Test {
 protected:
  void SetUp() override { HS_NEEDS_JDK(); }

  ToolRun check(const std::string& members, const std::string& options = "--max-work 3000000") {
    folder_.write("S.java", "import java.util.*;\npublic final class S {\n" + members + "}");
    return folder_.run(std::string("heapsum check S.java") + kOptions + options);
  }

  InputFolder folder_;
};

struct Case {
  const char* name;
  std::string members;
  int exit_code;
  const char* words;
  const char* options = "";
};

void PrintTo(const Case& c, std::ostream* out) { *out << c.name; }

class BoundsOfClass : public Bounds, public ::testing::WithParamInterface<Case> {};

TEST_P(BoundsOfClass, DecideTheClass) {
  const Case& c = GetParam();
  EXPECT_TRUE(
      ends(check(c.members, std::string("--max-work 3000000 ") + c.options), c.exit_code, c.words));
}

// clang-format off
const std::vector<Case> kCases = {
    {"QuotientOfLongTable", "private final int[] a = new int[31]; public void set(int i, int v) { if (i < 0 || i >= 31) throw new IllegalArgumentException(); a[i] = v; } public int share(int i) { if (i < 0 || i >= 31) throw new IllegalArgumentException(); return 100 / (a[i] - 77); }", 10, "s.share("},
    {"SecondStoreInLongTable", "private final int[] a = new int[128]; public void set(int i, int v) { if (i < 0 || i >= 128) throw new IllegalArgumentException(); a[i] = v; } public int m() { return 7 / (a[3] + a[100] - 9); }", 10, "s.m()"},
    {"CountBesideLongTable", "private final int[] a = new int[40]; public void set(int i, int v) { if (i < 0 || i >= 40) throw new IllegalArgumentException(); a[i] = v; n++; } private int n; public int m() { return 7 / (n - 7); }", 10, "s.m()"},
    {"LongTable", "private final int[] a = new int[31]; public void set(int i, int v) { if (i < 0 || i >= 31) throw new IllegalArgumentException(); a[i] = v; } public long get(int i) { if (i < 0 || i >= 31) throw new IllegalArgumentException(); return a[i]; }", 0, "No sequence of public calls fails. Some"},
    {"LongerTableOfLongs", "private final long[] a = new long[128]; public void set(int i, int v) { if (i < 0 || i >= 128) throw new IllegalArgumentException(); a[i] = v; } public long get(int i) { if (i < 0 || i >= 128) throw new IllegalArgumentException(); return a[i]; }", 0, "No sequence of public calls fails. Some"},
    {"ShortTable", "private final int[] a = new int[12]; public void set(int i, int v) { if (i < 0 || i >= 12) throw new IllegalArgumentException(); a[i] = v; } public long get(int i) { if (i < 0 || i >= 12) throw new IllegalArgumentException(); return a[i]; }", 0, "No sequence of public calls fails. Some"},
    {"LongTableWithoutNegatives", "private final int[] a = new int[31]; public void set(int i, int v) { if (i < 0 || i >= 31) throw new IllegalArgumentException(); if (v >= 0) a[i] = v; } public int m(int i) { if (i < 0 || i >= 31) throw new IllegalArgumentException(); return 100 / (-1 - a[i]); }", 0, kClosed},
    {"FilledTable", "private final int[] a = new int[31]; public void set(int i, int v) { if (i < 0 || i >= 31) throw new IllegalArgumentException(); a[i] = v; } public long get(int i) { if (i < 0 || i >= 31) throw new IllegalArgumentException(); return a[i]; } public void fill(int v) { for (int i = 0; i < 31; i++) a[i] = v; }", 0, "No sequence of public calls fails. Some"},
    {"QuotientOfFilledTable", "private final int[] a = new int[31]; public void fill(int v) { Arrays.fill(a, v); } public int m() { return 7 / (a[30] - 5); }", 10, "s.fill(5)"},
    {"GrowingTable", "private int[] a = new int[8]; public void set(int i, int v) { if (i < 0 || i >= 2 * a.length) throw new IllegalArgumentException(); if (i >= a.length) a = Arrays.copyOf(a, 2 * a.length); a[i] = v; }", 0, "at most 16 cells in an array"},
    {"ListWithUnknownIndex", "private final int[] a = new int[32]; private int n; public void add(int v) { if (n < 32) a[n++] = v; } public void set(int i, int v) { if (i >= 0 && i < n) a[i] = v; }", 0, "elements in an array"},
    {"WriteThatNoCallSees", "private static final class Cell { Cell next; } private Cell top; public void m() { for (int n = 0; n < 30; n++) { Cell c = new Cell(); c.next = top; top = c; } } public boolean isEmpty() { return top == null; }", 5, "S.m() has a write after which every state is larger than 21"},
    {"IteratorAtTheFullSize", kStack + "public Iterator<Object> iterator() { return new Iterator<Object>() { Cell at = top; int n; public boolean hasNext() { return at != null; } public Object next() { Object t = at.item; at = at.next;  return t; } }; }", 0, "with one iterator or detached handle.\n"},
    {"FaultOfIteratorAboveTheSmallerBound", kStack + "public Iterator<Object> iterator() { return new Iterator<Object>() { Cell at = top; int n; public boolean hasNext() { return at != null; } public Object next() { Object t = at.item; at = at.next; int q = 7 / (5 - ++n); return t; } }; }", 10, "division by zero"},
    {"CodeOfIteratorAboveTheSmallerBound", kStack + "public Iterator<Object> iterator() { return new Iterator<Object>() { Cell at = top; int n; public boolean hasNext() { return at != null; } public Object next() { Object t = at.item; at = at.next; if (++n == 7) t = top.item; return t; } }; }", 0, kClosed},
    {"CodeForStoredNull", kStack + "public void m() { if (size > 1 && top.next.item == null) { top = top.next; size--; } }", 0, kClosed},
    {"ListOfStream", "private final List<Integer> all = new ArrayList<>(); public void add(int v) { all.add(v); } public int m() { return all.stream().filter(v -> v > 0).toList().size(); }", 0, kClosed},
    {"WrongListOfStream", "private int n; public void set(int v) { n = v; } public int m() { return List.of(n, 3).stream().filter(v -> v > 0).toList().get(1); }", 10, "s.m()"},
    {"OrderOfImmutableSet", "private int n; public void m() { n = Set.of(1, 2).iterator().next(); }", 5, "depends on the order of a hash table"},
    {"SetOfNodes", kStack + "boolean ok() { Set<Cell> seen = new HashSet<>(); for (Cell c = top; c != null; c = c.next) if (!seen.add(c)) return false; return seen.size() == size; }", 0, "or breaks ok", "--assume-method ok"},
    {"CycleInSetOfNodes", kStack + "public void m() { if (size == 3) top.next.next.next = top; } boolean ok() { Set<Cell> seen = new HashSet<>(); for (Cell c = top; c != null; c = c.next) if (!seen.add(c)) return false; return true; }", 10, "invariant failure", "--assume-method ok"},
    {"OrderOfSetOfNodes", kStack + "public void m() { Set<Cell> seen = new HashSet<>(); for (Cell c = top; c != null; c = c.next) seen.add(c); if (size == 2) assert seen.iterator().next() == top; }", 5, "the search did not reproduce"},
    {"HintForOverload", kStack + "public void push(Object t, boolean isTimed) { if (System.nanoTime() > 0) push(t); }", 5, "add --exclude 'S.push(Object, boolean)'\n"},
    {"ExcludedOverload", kStack + "public void push(Object t, boolean isTimed) { if (System.nanoTime() > 0) push(t); }", 0, "threads, S.push(Object, boolean)\n", "--exclude 'S.push(Object, boolean)'"},
    {"OverloadBesideExcludedOne", kStack + "public int m(int[] a) { return 7 / size; } public int m(int n) { return 7 / size; }", 10, "s.m(0)", "--exclude 'm(int[])'"},
    {"ParameterOfOwnContainer", kStack + "public S() { } public S(Two two) { for (Object t : two) push(t); } } interface Two extends Iterable<Object> { int size();", 5, "keep it open, add --exclude 'S.<init>(Two)'\n"},
};
// clang-format on
INSTANTIATE_TEST_SUITE_P(Bounds, BoundsOfClass, ::testing::ValuesIn(kCases),
                         [](const auto& one) { return std::string(one.param.name); });

TEST_F(Bounds, ATreeWithAnIteratorPassesWithTwoBoundsAndJsonHasTheSmallerOne) {
  const std::string tree = R"(
private static final class Fork { int key; Fork low, high; }
private Fork top;
public void put(int key) { top = put(top, key); }
private static Fork put(Fork at, int key) {
  if (at == null) { at = new Fork(); at.key = key; }
  else if (key < at.key) at.low = put(at.low, key);
  else if (key > at.key) at.high = put(at.high, key);
  return at;
}
public Iterator<Integer> keys() {
  Stack<Fork> todo = new Stack<>();
  if (top != null) todo.push(top);
  return new Iterator<Integer>() {
    public boolean hasNext() { return !todo.isEmpty(); }
    public Integer next() {
      Fork at = todo.pop();
      if (at.low != null) todo.push(at.low);
      if (at.high != null) todo.push(at.high);
      return at.key;
    }
  };
})";
  const ToolRun found = check(tree, "--max-work 400000 --format json");
  ASSERT_EQ(found.exit_code, 0) << found.out;
  const auto search = nlohmann::json::parse(found.out).at("methods").at(0).at("state_search");
  const std::string sentence = search.at("sentence");
  EXPECT_TRUE(sentence.starts_with(std::string(kClosed) + " up to 5 ")) << sentence;
  EXPECT_LT(search.at("nodes"), 5);
  EXPECT_NE(sentence.find("the bound on size is " + search.at("nodes").dump() + "."),
            std::string::npos)
      << sentence;
}

TEST_F(Bounds, NoPartialClaimIsMadeIfNoCallHasStoredAnElement) {
  const std::string clock = "public long m() { return System.nanoTime(); }";
  const ToolRun empty = check(
      "private Object item; public void put(Object t) { if (System.nanoTime() > 0) item = t; } "
      "public boolean isEmpty() { return item == null; }");
  EXPECT_TRUE(ends(empty, 5, "depends on the environment"));
  EXPECT_FALSE(says(empty, "No sequence")) << empty.out;
  EXPECT_TRUE(ends(check(kStack + clock), 5, "these 2 of 3 members"));
  EXPECT_TRUE(ends(check("private int n; public void add() { n++; }" + clock), 5, "these 2 of 3"));
}

TEST_F(Bounds, NoHintRemovesTheOnlyWayToFillTheClass) {
  const std::string put =
      "private Object item; private int n; public boolean isEmpty() { return item == null; } "
      "public void put(Object t) { if (n == 7) n = 0; item = t; }";
  const ToolRun found = check(put);
  EXPECT_TRUE(ends(found, 5, "has code that never ran"));
  EXPECT_FALSE(says(found, "--exclude")) << found.out;
  EXPECT_TRUE(
      ends(check(put + " public void set(Object t) { item = t; }"), 5, "--exclude S.put\n"));
}

TEST_F(Bounds, AShellPassesTheHintOnAsItIs) {
  folder_.write("A$1.java",
                "public class A$1 { private Object item; public void put(Object t) { item = t; } "
                "public long m() { return System.nanoTime(); } }");
  const std::string line = std::string("heapsum check 'A$1.java'") + kOptions;
  EXPECT_TRUE(ends(folder_.run(line), 5, "add --exclude 'A$1.m'\n"));
  EXPECT_TRUE(ends(folder_.run(line + "--exclude 'A$1.m'"), 0, kClosed));
}

TEST_F(Bounds, OnlyAnObjectThatIsNoContainerPutsAClassOutOfScope) {
  const std::string take =
      kStack + "public void m(Two two) { push(two.first()); } } interface Two ";
  EXPECT_FALSE(says(check(take + "extends Iterable<Object> { Object first();"), "outside the"));
  EXPECT_TRUE(ends(check(take + "{ Object first(); Object second();"), 5, "outside the scope"));
}

TEST_F(Bounds, WhatOnlyInheritsFromObjectIsComparedUnlessItIsAModel) {
  const std::string plain = " { private int n; public void set(int v) { n = v; }";
  const std::string text = R"( public String toString() { return "a"; } })";
  folder_.write("Model.java", "public class Model" + plain + "}");
  folder_.write("S.java", "public class S" + plain + text);
  folder_.write("new/Model.java", "public class Model" + plain + text);
  EXPECT_EQ(folder_.run(std::string("heapsum equiv Model.java S.java") + kOptions).exit_code, 0);
  EXPECT_NE(
      folder_.run(std::string("heapsum equiv Model.java new/Model.java") + kOptions).exit_code, 0);
}

TEST_F(Bounds, NoMutantOfATableFailsOrDiffersWithinItsPrintedSize) {
  EXPECT_TRUE(ends(shell("python3 -B tools/closure/false_closures.py --tables --mutants 24"), 0,
                   " mutants, 0 wrong"));
  EXPECT_TRUE(ends(shell("python3 -B tools/closure/false_pairs.py --tables --mutants 12"), 0,
                   " mutants, 0 wrong"));
}

}  // namespace
}  // namespace heapsum::testing::bounds_test
