// SPDX-License-Identifier: Apache-2.0
// Java stays on deferred sets unless a feature needs listed ones, and merging gets only the work that single paths have used.
#include <gtest/gtest.h>

#include <heapsum/projects/java_options.hpp>
#include <heapsum/task/linking.hpp>

#include "../surroundings/cases.hpp"

namespace heapsum::testing::java_sets_test {
namespace {

class JavaSets : public CopiedCases {
 public:
  void SetUp() override {
    CopiedCases::SetUp();
    const std::string members = R"(
  static final class Unit { Unit above; }
  int asked;
  private static Unit top(Unit u) { while (u.above != null) u = u.above; return u; }
  static boolean related(Unit a, Unit b) { return a != null && b != null && top(a) == top(b); }
  static boolean counted(Unit a, Unit b) { int[] calls = {0}; calls[0]++; return related(a, b); }
  static int[] stored(int[] all, int i) { all[i] = 7; return all; }
  )";
    write("Org.java", "class Org {" + members + "}");
    write("Framed.java", "class Framed {" + members +
                             "//@ assignable asked;\nboolean framed(Unit a, Unit b) { asked++; "
                             "return related(a, b); } }");
  }
};

const std::string kWithinBounds = " --accept k,unwind --replay off --induction off -j 1";

TEST_F(JavaSets, AnArrayDoesNotChooseListedSets) {
  expect("heapsum run Org.java --entry counted -q --stats", 0, "deferred");
  expect("heapsum run Org.java --entry stored", 0, "all[i] := 7");
}

TEST_F(JavaSets, APathShowsNoTablesThatOnlyTheJdkHolds) {
  write("Text.java", "class Text { static String of() { return String.format(\"%d\", 7); } }");
  expect("heapsum run Text.java --entry of > out && ! grep writes out && cat out", 0,
         "returned \"7\"");
}

TEST_F(JavaSets, ALookupInAStaticTableTakesLittleWork) {
  write("Spaces.java", R"(class Spaces {
  static int count(char[] text) {
    int n = 0;
    for (char c : text) if (Character.isSpaceChar(c)) n++;
    return n;
  } })");
  expect("heapsum run Spaces.java --entry count --max-array-length 1 --max-work 1000000 -q", 0,
         "6 complete paths");
}

TEST_F(JavaSets, ATableKeepsAWriteThroughAnAlias) {
  write("Squares.java", R"(class Squares {
  int[] row;
  static void read(Squares a, Squares b, int i) {
    if (a == null || b == null || i < 0 || i > 63) return;
    int[] table = new int[64];
    for (int j = 0; j < 64; j++) table[j] = j * j;
    b.row = new int[64];
    a.row = table;
    b.row[9] = -1;
    assert table[i] == (a == b && i == 9 ? -1 : i * i);
  } })");
  expect("heapsum check Squares.java --entry read --unwind 65 --induction off", 0, "safe");
}

TEST_F(JavaSets, AFrameTakesLittleWork) {
  expect("heapsum check Framed.java --entry framed --k 12 --unwind 13 --max-work 300000" +
             kWithinBounds,
         0, "safe within bounds");
}

TEST_F(JavaSets, ManyCheapPathsLoseNoWorkToMerging) {
  expect(
      "heapsum check Org.java --entry related --k 24 --unwind 25 --max-work 300000" + kWithinBounds,
      0, "1248 complete paths");
}

TEST_F(JavaSets, TheIndicesOfARingBufferTakeLittleWork) {
  write("Ring.java", R"(class Ring {
  static void undo(String[] lines, int end, int steps) {
    for (int i = 0; i < steps; i++) lines[--end % lines.length] = null;
  } })");
  expect("heapsum run Ring.java --entry undo -q -j 1 --max-work 1000000", 0,
         "5 returned, 1 division by zero, 5 indices out of bounds, 1 null dereference");
}

TEST_F(JavaSets, AWriteThroughAChoiceOfAllocatedObjectsNeedsNoLog) {
  write("Cell.java", R"(class Cell {
  Cell next;
  static void put(int i, int j) {
    Cell[] all = {new Cell(), new Cell(), new Cell()};
    all[i].next = all[j];
    assert all[i].next == all[j] && all[(i + 1) % 3].next == null;
  } })");
  expect("heapsum run Cell.java --entry put -q --stats >out; cat out; ! grep deferred/publish out",
         0, "3 complete paths (1 returned, 2 indices out of bounds)");
}

TEST_F(JavaSets, ANestedChoiceWritesOneObject) {
  write("Slot.java", R"(class Slot {
  int v;
  Slot next;
  static void put(int i, int j) {
    Slot[] inner = {new Slot(), new Slot()}, outer = {inner[i], new Slot()};
    inner[0].v = 1; inner[1].v = 2; outer[1].v = 4;
    assert outer[j].v == (1 - j) * (1 + i) + 4 * j;
    outer[j].next = inner[0];
    assert outer[1 - j].next == null;
  } })");
  expect("heapsum run Slot.java --entry put -q", 0,
         "3 complete paths (1 returned, 2 indices out of bounds)");
}

TEST_F(JavaSets, CountersAtSymbolicIndicesTakeLittleWork) {
  write("Bin.java", R"(class Bin {
  int count;
  static int spread(int[] xs) {
    Bin[] bins = {new Bin(), new Bin(), new Bin(), new Bin()};
    Bin last = bins[0];
    for (int x : xs) { last = bins[x & 3]; last.count++; }
    return 10 / (last.count - 3);
  } })");
  expect(
      "heapsum run Bin.java --entry spread -q --max-array-length 14 --unwind 15 --max-work 100000",
      0, "15 returned, 12 divisions by zero");
}

TEST_F(JavaSets, AComparisonWithALiteralIsOnlyAboutCharacters) {
  write("Word.java",
        R"(class Word { static int of(String s) { return "ab".equals(s) ? 1 : 0; } })");
  expect("heapsum run Word.java --entry of >out; cat out; ! grep 'new char' out", 0,
         "charAt(1) = 'b'");
}

TEST_F(JavaSets, AStringThatEqualsALiteralIsParsedWithLittleWork) {
  write("Least.java", R"(class Least {
  static void of(String s) { if ("-9223372036854775808".equals(s)) assert Long.parseLong(s) == Long.MIN_VALUE; } })");
  expect("heapsum run Least.java --entry of -q --max-string-length 21 --max-work 500000", 0,
         "2 complete paths (2 returned)");
}

TEST_F(JavaSets, AnObjectInputNeedsAllCodeOnlyIfAPathTestsItsClass) {
  const ScratchFolder folder;
  const std::string file = folder.write("Tag.java", R"(class Tag {
  static int never(int n) { return n > 0 && n < 0 ? java.time.LocalDate.ofEpochDay(n).format(java.time.format.DateTimeFormatter.ISO_DATE).length() : 0; }
  static int ignores(int n, Object o) { return o == null ? 0 : never(n); }
  static int tests(int n, Object o) { return o instanceof Comparable ? 0 : never(n); }
})");
  const auto size_of = [&](const std::string& entry) {
    programs::Wanted wanted;
    programs::use_java(wanted);
    wanted.program = file;
    wanted.entry = entry;
    return task::read_for(wanted, {}).value().program.exprs.size();
  };
  EXPECT_LT(3 * size_of("ignores"), size_of("tests"));
}

TEST_F(JavaSets, ListsOfBoxesNeedFewQueriesOfZ3) {
  write("Both.java", R"(import java.util.*;
class Both {
  static int count(List<Integer> a, List<Integer> b) {
    if (a == null || b == null) return 0;
    List<Integer> kept = new ArrayList<>(a);
    kept.retainAll(b);
    return kept.size();
  }
})");
  expect(
      "heapsum check Both.java --unwind 8 --accept k,unwind,arrays -j 1 --max-work 6000000 "
      "--induction off",
      0, "safe within bounds");
}

}  // namespace
}  // namespace heapsum::testing::java_sets_test
