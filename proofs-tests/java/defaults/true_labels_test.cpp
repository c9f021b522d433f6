// SPDX-License-Identifier: Apache-2.0
// Correct code gets no bug, its faulty neighbours keep theirs, and each note and hint is true.
#include <string>
#include <vector>

#include "rows.hpp"

namespace heapsum::testing::true_labels_test {
namespace {

using defaults::Row;

class TrueLabels : public ::testing::TestWithParam<Row> {};

TEST_P(TrueLabels, FitTheCode) {
  HS_NEEDS_JUNIT();
  defaults::expect_answer(GetParam());
}

std::string with(const std::string& members) { return "public final class S {\n" + members + " }"; }

// clang-format off
constexpr const char* kBuilt = "check --inputs built";

/// The reader's further move takes two cells at once.
std::string with_reader(const std::string& type, const std::string& members) {
  return with("private static class Cell { int value; Cell next; } private Cell first; public void add(int v) { Cell c = new Cell(); c.value = v; c.next = first; first = c; } public Reader reader() { return new Reader(first); }\n"
              "public static class Reader implements " + type + " { private Cell at; private Reader(Cell at) { this.at = at; } public boolean hasNext() { return at != null; }"
              " private int pair() { if (at == null || at.next == null) throw new NoSuchElementException(); int v = at.value; at = at.next.next; return v; } " + members + " }");
}
const std::string kNext = "public Integer next() { if (at == null) throw new NoSuchElementException(); int v = at.value; at = at.next; return v; } ";
const std::string kHasInt = "public boolean hasNextInt() { return at != null && at.next != null; } ";
const std::vector<Row> kMoves = {
    {"IntWithItsOwnTest", with_reader("Iterator<Integer>", kNext + kHasInt + "public int nextInt() { return pair(); }"), kBuilt, 0, "safe"},
    {"DoubleWithItsOwnTest", with_reader("Iterator<Integer>", kNext + "public boolean hasNextDouble() { return at != null && at.next != null; } public double nextDouble() { return pair(); }"), kBuilt, 0, "safe"},
    {"LongWithTheTestOfInt", with_reader("Iterator<Integer>", kNext + kHasInt + "public long nextLong() { return pair(); }"), kBuilt, 10, "NoSuchElementException"},
    {"IntOfAPrimitiveIterator", with_reader("PrimitiveIterator.OfInt", kHasInt + "public int nextInt() { return pair(); }"), kBuilt, 10, "NoSuchElementException"},
};

const std::vector<Row> kLimits = {
    {"InAHelper", with("private static boolean isDay(int d) { return d >= 0 && d < 7; } public static int m(int[] week, int d) { return isDay(d) ? week[d] : 0; }"), "scan", 0, "", ": bug:"},
    {"InlineWithAnOffset", with("public static long m(long[] year, int month) { if (month < 1 || month > 12) throw new IllegalArgumentException(); return year[month - 1]; }"), "scan", 0, "", ": bug:"},
    {"OfAMatrix", with("public static int m(int[][] board, int r, int c) { return board[Objects.checkIndex(r, 8)][Objects.checkIndex(c, 8)]; }"), "scan", 0, "", ": bug:"},
    {"WithAWrongLowerEnd", with("private static boolean isDay(int d) { return d >= -1 && d < 7; } public static int m(int[] week, int d) { return isDay(d) ? week[d] : 0; }"), "scan", 10, ": bug:"},
    {"BesideATestOfTheLength", with("private static void check(int[] a) { if (a.length != 7) throw new IllegalArgumentException(); } public static int m(int[] week, int d) { check(week); return d >= 0 && d <= 7 ? week[d] : 0; }"), "scan", 10, ": bug:"},
    {"OfTheProgramsOwnArray", with("private static final int[] WEEK = new int[7]; public static int m(int[] other, int d) { return d >= 0 && d <= 7 ? WEEK[d] : 0; }"), "scan", 10, ": bug:"},
};

/// A list that can be frozen. `next` runs the statement, and `remove` has the comment and the tests.
std::string freezable(const std::string& comment, const std::string& tests, const std::string& in_next) {
  return "public final class S implements Iterable<Integer> { private final List<Integer> items = new ArrayList<>(); private boolean frozen;\n"
         "private void check() { if (frozen) throw new IllegalStateException(); } public void add(int x) { check(); items.add(x); } public void freeze() { frozen = true; }\n"
         "public Iterator<Integer> iterator() { return new Iterator<Integer>() { private int at; private boolean has; public boolean hasNext() { return at < items.size(); }\n"
         "public Integer next() { if (!hasNext()) throw new NoSuchElementException(); " + in_next + " return items.get(at++); }\n" +
         comment + "\npublic void remove() {\n" + tests + "\nhas = false; items.remove(--at); } }; } }";
}
constexpr const char* kDocumented = "/** @throws IllegalStateException if the list is frozen, or next has not been called */";
constexpr const char* kTwoTests = "check(); if (!has) throw new IllegalStateException();";
constexpr const char* kOneTest = "if (frozen || !has) throw new IllegalStateException();";
const std::vector<Row> kFrozen = {
    {"ByTheWritersHelper", freezable(kDocumented, kTwoTests, "has = true;"), "scan", 0, "", ": bug:"},
    {"InOneTestWithThePosition", freezable(kDocumented, kOneTest, "has = true;"), "scan", 0, "", ": bug:"},
    {"AmongBuiltStates", freezable(kDocumented, kOneTest, "has = true;"), kBuilt, 0, "IllegalStateException"},
    {"InAGeneratedTest", freezable(kDocumented, kTwoTests, "has = true;"), "testgen", 0, "of refusals", "of defects"},
    {"BesideAForgottenPosition", freezable(kDocumented, kOneTest, ""), "scan", 10, "S.java:8: bug"},
    {"BesideAForgottenPositionAmongBuiltStates", freezable(kDocumented, kOneTest, ""), kBuilt, 10, "S.java:8"},
    {"WithoutDocumentation", freezable("", kOneTest, "has = true;"), "scan", 10, "S.java:8: bug"},
};

const std::string kPile = "private final ArrayDeque<Integer> items = new ArrayDeque<>(); public void push(int x) { items.push(x); } ";
const std::string kQueue = "private final ArrayDeque<Integer> fast = new ArrayDeque<>(), slow = new ArrayDeque<>(); public void addFast(int x) { fast.add(x); } public void addSlow(int x) { slow.add(x); } public void skipFast() { fast.remove(); } ";
const std::vector<Row> kPassedOn = {
    {"Discarded", with(kPile + "public void drop() { items.pop(); }"), kBuilt, 0, "S.drop"},
    {"Used", with(kPile + "public int negated() { return -items.getFirst(); }"), kBuilt, 0, "S.negated"},
    {"Guarded", with(kQueue + "public boolean hasFast() { return !fast.isEmpty(); }"), kBuilt, 0, "guarded-calls", nullptr, 8'000'000},
    {"GuardedByTheWrongQuery", with(kQueue + "public boolean hasFast() { return !slow.isEmpty(); }"), kBuilt, 10, "NoSuchElementException"},
    {"Twice", with(kPile + "public boolean isEmpty() { return items.isEmpty(); } public int sum() { return items.pop() + items.pop(); }"), kBuilt, 10, "NoSuchElementException"},
    {"FailingInTheUseOfTheResult", with(kPile + "public int negated() { return -Optional.ofNullable(items.peek()).get(); }"), kBuilt, 10, "NoSuchElementException"},
};

const std::string kHundred = "private final int[] items = new int[100]; private int size;\npublic void add(int x) { ";
const std::string kUnlessFull = kHundred + "if (size == items.length) throw new IllegalStateException(); items[size++] = x; ";
const std::vector<Row> kWalks = {
    {"OverrunInFill", with(kUnlessFull + "Arrays.fill(items, size, size + 1, 0); }"), kBuilt, 10, "S.java:4"},
    {"OverrunInCopy", with(kUnlessFull + "Arrays.copyOfRange(items, size + 1, size + 1); }"), kBuilt, 10, "S.java:4"},
    {"OverrunInArraycopy", with(kUnlessFull + "System.arraycopy(items, 0, items, 1, size); }"), kBuilt, 10, "S.java:4", "System.java"},
    {"CheckOfObjects", with(kHundred + "items[Objects.checkIndex(size, items.length)] = x; size++; }"), kBuilt, 0, "safe"},
    {"OwnThrow", with(kUnlessFull + "Arrays.fill(items, size, size, 0); }"), kBuilt, 0, "safe"},
};

std::string iterator(const std::string& type, const std::string& members) {
  return "public final class S implements " + type + "<Integer> { private final int[] values = {1, 2}; private int at; " + members + " }";
}
const std::vector<Row> kTests = {
    {"NextAfterTheEnd", iterator("Iterator", "public boolean hasNext() { return at < 2; } public Integer next() { return values[at++]; }"), "testgen", 0, "of refusals", "of defects"},
    {"NextElementAfterTheEnd", iterator("Enumeration", "public boolean hasMoreElements() { return at < 2; } public Integer nextElement() { return values[at++]; }"), "testgen", 0, "of refusals", "of defects"},
    {"NextWhereHasNextIsWrong", iterator("Iterator", "public boolean hasNext() { return at <= 2; } public Integer next() { return values[at++]; }"), "testgen", 0, "of defects"},
};

const std::string kLinked = "private static final class Cell { /*@ nullable @*/ Cell below; } private /*@ nullable @*/ Cell top; private int size; public void push() { Cell c = new Cell(); c.below = top; top = c; size++; }\n";
const std::string kPlain = "private static final class Cell { Cell below; } private Cell top; private int size; public void push() { Cell c = new Cell(); c.below = top; top = c; size++; }\n";
const std::string kPop = "public boolean pop() { if (size == 0) return false; top = top.below; size--; return true; }";
const std::vector<Row> kNames = {
    {"AtTheEnd", with(kPlain + "public boolean second$() { return top != null && top.below.below == null; }"), "scan", 10, "second$"},
    {"BeforeANumber", with("public static int share$1(int n) { return 12 / (n - 3); }"), "scan", 10, "share$1"},
    {"BesideAContract", with("//@ requires n > 0;\npublic static int half(int n) { return n / 2; }\npublic static int per$day(int n) { return 12 / (n - 3); }"), "scan", 10, "per$day"},
    {"OfAContract", with("//@ requires a != null && a.length > 0 && a[0] > 0;\n//@ ensures \\result == a[0];\npublic static int first(int[] a) { return a[0]; }"), "scan", 0, "1 of 1"},
};

const std::string kPure = "//@ requires n >= 0 && n < 3;\n//@ pure\nstatic int[] ones(int n) {\nint[] all = new int[n + 1]; all[0] = 1; return all; }\n"
                          "//@ ensures \\result == 1;\nstatic int ones(long n) { return 1; }\n"
                          "//@ requires ones(0).length == 1;\nstatic int byClause() { return 1; }\nstatic int byCall() { return ones(1).length; }\nstatic int other() { return 1; }";
const std::vector<Row> kMessages = {
    {"PurityAtItsLine", with(kPure), "check --entry 'ones(int)'", 5, "S.java:6: not checked: that ones is pure"},
    {"PurityOfAnOverload", with(kPure), "check --entry 'ones(long)'", 0, "safe", "is pure"},
    {"PurityOfAnotherMethod", with(kPure), "check --entry other", 0, "safe", "is pure"},
    {"PurityInAClause", with(kPure), "check --entry byClause", 5, "that ones is pure"},
    {"PurityOfACallee", with(kPure), "check --entry byCall", 5, "that ones is pure"},
    {"HintBesideContracts", with(kLinked + "//@ ensures \\result == \\old(size != 0);\n" + kPop), "check", 10, "heapsum scan tries", "--inputs built"},
    {"HintBesideUnknownMethods", with(kPlain + "static int cost() { return 1; } public int price() { return cost(); } " + kPop), "check --unknown S.cost", 10, "heapsum scan tries", "--inputs built"},
    {"HintForAPlainClass", with(kPlain + kPop), "check", 10, "--inputs built checks"},
};
// clang-format on
INSTANTIATE_TEST_SUITE_P(Moves, TrueLabels, ::testing::ValuesIn(kMoves), defaults::name_of_row);
INSTANTIATE_TEST_SUITE_P(Limits, TrueLabels, ::testing::ValuesIn(kLimits), defaults::name_of_row);
INSTANTIATE_TEST_SUITE_P(Frozen, TrueLabels, ::testing::ValuesIn(kFrozen), defaults::name_of_row);
INSTANTIATE_TEST_SUITE_P(PassedOn, TrueLabels, ::testing::ValuesIn(kPassedOn),
                         defaults::name_of_row);
INSTANTIATE_TEST_SUITE_P(Walks, TrueLabels, ::testing::ValuesIn(kWalks), defaults::name_of_row);
INSTANTIATE_TEST_SUITE_P(Tests, TrueLabels, ::testing::ValuesIn(kTests), defaults::name_of_row);
INSTANTIATE_TEST_SUITE_P(Dollars, TrueLabels, ::testing::ValuesIn(kNames), defaults::name_of_row);
INSTANTIATE_TEST_SUITE_P(Messages, TrueLabels, ::testing::ValuesIn(kMessages),
                         defaults::name_of_row);

}  // namespace
}  // namespace heapsum::testing::true_labels_test
