// SPDX-License-Identifier: Apache-2.0
// What the caller of --inputs built does, and which exceptions are refusals (docs/decisions/0032-one-caller.md).
#include <string>
#include <vector>

#include <fmt/format.h>

#include "../../cli/reading/folder.hpp"
#include "forced_labels.hpp"
#include "java/java_tests.hpp"
#include "json_schema.hpp"

namespace heapsum::testing::careful_caller_test {
namespace {

struct Case {
  const char* name;
  std::string members;
  int exit_code;
  const char* words;
};

void PrintTo(const Case& c, std::ostream* out) { *out << c.name; }

class OfClass : public ::testing::TestWithParam<Case> {
 protected:
  void SetUp() override {
    HS_NEEDS_JDK();
    folder_.write("S.java", "import java.util.*;\npublic class S {\n" + GetParam().members + "\n}");
  }

  InputFolder folder_;
};

std::string with_list(const std::string& members) {
  return "private final List<Integer> all = new ArrayList<>(); public void add(int n) { "
         "all.add(n); }\n" +
         members;
}

/// A stack whose iterator has these methods.
std::string with_iterator(const std::string& methods) {
  return fmt::format(R"(private static final class Cell {{ int n; Cell next; }}
private Cell top; private int size;
public void push(int n) {{ Cell c = new Cell(); c.n = n; c.next = top; top = c; size++; }}
public void pop() {{ if (top != null) {{ top = top.next; size--; }} }}
public Iterator<Integer> iterator() {{ return new It(); }}
private final class It implements Iterator<Integer> {{ Cell at = top, last; int seen; {} }})",
                     methods);
}

constexpr const char* kNext =
    "public Integer next() { last = at; at = at.next; seen++; return last.n; } ";

constexpr const char* kTwoLanes =
    "private final LinkedList<String> fast = new LinkedList<>(), slow = new LinkedList<>(); "
    "public void addFast(String s) { if (fast.isEmpty()) fast.add(s); } "
    "public void addSlow(String s) { if (slow.isEmpty()) slow.add(s); } "
    "public String nextFast() { return fast.removeFirst(); } ";

// clang-format off
const std::vector<Case> kPassing = {
    {"OwnThrow", with_list("public int a() { if (all.isEmpty()) throw new IllegalStateException(); return 1; } public int b() { return all.size() == 1 ? 1 : a(); }"), 0, "S.b refuses with IllegalStateException: S s = new S(); s.b()"},
    {"IndexPassedOn", with_list("public int at(int i) { return all.get(i); }"), 0, "S.at refuses with IndexOutOfBoundsException: S s = new S(); s.at("},
    {"EmptyCollection", "private final LinkedList<String> all = new LinkedList<>(); public void add(String s) { all.add(s); } public String take() { return all.removeFirst(); }", 0, "S.take refuses with NoSuchElementException: S s = new S(); s.take()"},
    {"Documented", "private int parts; public void set(boolean b) { parts = b ? 2 : 0; }\n/** @throws ArithmeticException without parts */\npublic int share() { return 8 / parts; }", 0, "S.share refuses with ArithmeticException: S s = new S(); s.share()"},
    {"IgnoredLine", "private int parts; public void set(boolean b) { parts = b ? 2 : 0; }\npublic int share() { return 8 / parts; } // heapsum: ignore", 0, "S.share refuses with ArithmeticException"},
    {"NullSetting", "private String name = \"\"; public void call(String n) { name = n; } public boolean is(String n) { return name.equals(n); }", 0, "trusted: non-null-arguments"},
    {"StaleIterator", with_iterator(std::string(kNext) + "public boolean hasNext() { return seen < size; }"), 0, "trusted: careful-iteration"},
    {"RemoveAfterNext", with_iterator(std::string(kNext) + "public boolean hasNext() { return at != null; } public void remove() { last.n = 0; last = null; }"), 0, "trusted: careful-iteration"},
    {"CodeForStaleIterator", with_iterator(std::string(kNext) + "final int born = size; public boolean hasNext() { if (born != size) at = null; return at != null; }"), 0, "trusted: careful-iteration"},
    {"QueryThatReorders", with_iterator(std::string("final int born = moves; public boolean hasNext() { return at != null; } public Integer next() { if (born != moves) throw new ConcurrentModificationException(); at = at.next; return 0; }")) + " private int moves; public int get() { return moves = 1; }", 0, "next refuses with ConcurrentModificationException"},
    {"SecondSet", "private Object n; public ListIterator<Object> all() { return new ListIterator<Object>() { boolean has; public boolean hasNext() { return !has; } public Object next() { has = true; return n; } public void set(Object x) { if (!has) throw new IllegalStateException(); n = x; has = false; } public boolean hasPrevious() { return false; } public Object previous() { throw new NoSuchElementException(); } public int nextIndex() { return 0; } public int previousIndex() { return -1; } public void remove() { throw new UnsupportedOperationException(); } public void add(Object x) { throw new UnsupportedOperationException(); } }; }", 0, "set refuses with IllegalStateException"},
    {"QueryOfOneStackBeforeABranch", std::string(kTwoLanes) + "public boolean hasFast() { return !fast.isEmpty(); } public boolean skip(boolean b) { fast.removeFirst(); return b && slow.isEmpty(); }", 0, "S.skip refuses with NoSuchElementException"},
    {"QueryOfOneStack", std::string(kTwoLanes) + "public boolean hasFast() { return !fast.isEmpty(); }", 0, "guarded-calls: callers call nextFast only while hasFast() is true"},
    {"NegatedQuery", std::string(kTwoLanes) + "public boolean lacksFast() { return fast.isEmpty(); }", 0, "callers call nextFast only while lacksFast() is false"},
    {"LookAhead", with_iterator("Cell ready; public boolean hasNext() { if (ready == null && at != null) { ready = at; at = at.next; } return ready != null; } public Integer next() { hasNext(); int n = ready.n; ready = null; return n; }"), 0, "trusted: careful-iteration"},
    {"LookAheadWithFilter", "private int n = 2; public Iterator<Integer> some(java.util.function.IntPredicate p) { return new Iterator<Integer>() { int at; boolean ready; public boolean hasNext() { while (!ready && at < n) ready = p.test(at++); return ready; } public Integer next() { if (!hasNext()) throw new NoSuchElementException(); ready = false; return at; } }; }", 0, "trusted: careful-iteration"},
    {"UnsupportedRemove", with_iterator(std::string(kNext) + "public boolean hasNext() { return at != null; } public void remove() { throw new UnsupportedOperationException(); }"), 0, "remove refuses with UnsupportedOperationException"},
    {"ReadOnlyView", "private int n; private Iterator<Object> one(boolean edits) { return new Iterator<Object>() { boolean done; public boolean hasNext() { return !done; } public Object next() { done = true; return 0; } public void remove() { if (!edits) throw new UnsupportedOperationException(); n = 1; } }; } public Iterator<Object> iterator() { return one(true); } public Iterator<Object> view() { return one(false); }", 0, "remove refuses with UnsupportedOperationException"},
    {"RemoveAfterNextIndex", "public final class It implements Iterator<Object> { private int[] last; private It() { } public int nextIndex() { return 0; } public boolean hasNext() { return true; } public Object next() { last = new int[1]; return null; } public void remove() { last[0] = 1; } } public It all() { return new It(); }", 0, "trusted: careful-iteration"},
    {"SetterOfNode", "public static final class N { private N next; private N() { } void link(N n) { next = n; } } private final N head = new N(); { head.next = head; } public N head() { return head; } public boolean loops() { return head.next.next == head; }", 0, "S.N.link(N)"},
    {"AssertionWithEffect", "private int n; private boolean count() { n = 1; return true; } public void m() { assert count(); }", 0, "trusted: assertions: assertions are enabled in S.m"},
};

const std::vector<Case> kFaulty = {
    {"WrongStack", "private final Deque<String> a = new ArrayDeque<>(), b = new ArrayDeque<>(); public void add(String s) { a.push(s); } public String peek() { return b.getFirst(); }", 5, "throws NoSuchElementException without a bad argument"},
    {"OwnMarker", "private static final Object GONE = new Object(); private final Object[] all = {GONE}; public <T extends Comparable<T>> T first(T other) { return (T) all[0]; }", 5, "throws ClassCastException without a bad argument"},
    {"StaleFlag", "private final LinkedList<String> all = new LinkedList<>(); private boolean has; public void add(String s) { all.add(s); has = true; } public void clear() { all.clear(); } public String take() { return has ? all.removeFirst() : null; }", 10, "s.clear();\n    s.take()"},
    {"RemovesOnlyOnce", with_iterator(std::string(kNext) + "boolean done; public boolean hasNext() { return at != null; } public void remove() { if (done || last == null) throw new IllegalStateException(); done = true; }"), 10, "iterator.next();\n    iterator.remove();"},
    {"ReadOnlyAfterReset", "private List<String> all = new LinkedList<>(); public void clear() { all = Collections.emptyList(); } public boolean add(String s) { return all.add(s); }", 5, "UnsupportedOperationException"},
    {"NextAfterRemove", with_iterator("Cell ready; boolean asked; public boolean hasNext() { asked = true; ready = at; return at != null; } public Integer next() { if (!asked) ready = at; asked = false; at = ready.next; return 0; } public void remove() { ready = null; }"), 10, "iterator.hasNext();\n    iterator.remove();"},
    {"PreviousAfterOtherTest", "public final class It implements Iterator<Object> { int[] seen = {0}; private It() { } public boolean hasNext() { seen = null; return false; } public Object next() { return null; } public boolean hasPrevious() { seen = new int[1]; return true; } public int previous() { return seen[0]; } } public It all() { return new It(); }", 10, "it.hasNext();\n    it.previous()"},
    {"NextAfterAdd", "public final class It implements Iterator<Object> { int[] seen = {0}; private It() { } public boolean hasNext() { seen = new int[1]; return true; } public Object next() { return seen[0]; } public void add(int n) { seen = null; } } public It all() { return new It(); }", 10, "it.add("},
    {"QueryInLoop", with_iterator("public boolean hasNext() { return seen < size; } public Integer next() { seen++; cursor = cursor.next; return 0; } { cursor = top; }") + " private Cell cursor; public boolean contains(int n) { for (cursor = top; cursor != null; cursor = cursor.next) if (cursor.n == n) return true; return false; }", 10, "s.contains("},
    {"DocumentedNull", "private int[] a;\n/** @throws NullPointerException never */\npublic int m() { return a.length; }", 10, "s.m()"},
    {"DocumentedOverrun", "private final int[] a = new int[2];\n/** @throws IndexOutOfBoundsException for a bad i */\npublic int m(int i) { if (i < 0 || i > 2) return 0; return a[i]; }", 5, "without a bad argument"},
    {"NullableParameter", "@interface Nullable { } private String name = \"\"; public void call(@Nullable String n) { name = n; } public boolean is(String n) { return name.equals(n); }", 10, "s.call(null)"},
    {"ThrowAfterHasNext", with_iterator("public boolean hasNext() { return at != null; } public Integer next() { if (at.next == null) throw new NoSuchElementException(); at = at.next; return 0; }"), 10, "iterator.hasNext();\n    iterator.next()"},
    {"ThrowOfConstructedIterator", "public static final class It implements Iterator<Object> { public boolean hasNext() { return true; } public Object next() { throw new NoSuchElementException(); } }", 5, "throws NoSuchElementException after hasNext returned true"},
    {"ThrowOfHasNextAfterRemove", with_iterator(std::string(kNext) + "boolean bad; public boolean hasNext() { if (bad) throw new IllegalArgumentException(); return at != null; } public void remove() { bad = true; }"), 10, "iterator.remove();\n    iterator.hasNext()"},
    {"NextAfterRemoveOfTheRest", with_iterator(std::string(kNext) + "public boolean hasNext() { return at != null; } public void remove() { at = null; }"), 10, "iterator.hasNext();\n    iterator.remove();"},
    {"NextThatNeedsItsTest", with_iterator("Cell ready; public boolean hasNext() { if (ready == null && at != null) { ready = at; at = at.next; } return ready != null; } public Integer next() { int n = ready.n; ready = null; return n; }"), 10, "s.iterator();\n    iterator.next()"},
    {"NextThatRefusesWithoutItsTest", with_iterator("boolean asked; public boolean hasNext() { return asked = at != null; } public Integer next() { if (!asked) throw new NoSuchElementException(); asked = false; at = at.next; return 0; }"), 10, "s.iterator();\n    iterator.next()"},
    {"RemoveOfSomeElements", with_iterator(std::string(kNext) + "public boolean hasNext() { return at != null; } public void remove() { if (at == null) throw new UnsupportedOperationException(); last.n = 0; }"), 5, "in only some plain loops"},
    {"HelperThatAlwaysThrows", "private void check(int n) { if (n > 0) throw new IllegalStateException(); } public void m() { check(1); }", 5, "and never returns"},
    {"QueryOfBothStacks", std::string(kTwoLanes) + "public boolean isEmpty() { return fast.isEmpty() && slow.isEmpty(); }", 5, "throws NoSuchElementException without a bad argument"},
    {"QueryOfTheOtherStack", std::string(kTwoLanes) + "public boolean hasFast() { return !slow.isEmpty(); }", 5, "throws NoSuchElementException without a bad argument"},
    {"WrongOwnTestBesideAQuery", std::string(kTwoLanes) + "public boolean hasFast() { return !fast.isEmpty(); } public String poll() { if (fast.isEmpty() && slow.isEmpty()) throw new IllegalStateException(); return fast.removeFirst(); }", 5, "throws NoSuchElementException without a bad argument"},
    {"WrongTestInAHelper", std::string(kTwoLanes) + "public boolean hasFast() { return !fast.isEmpty(); } private void need() { if (fast.isEmpty() && slow.isEmpty()) throw new IllegalStateException(); } public String poll() { need(); return fast.removeFirst(); }", 5, "throws NoSuchElementException without a bad argument"},
    {"PrivateQuery", std::string(kTwoLanes) + "private boolean hasFast() { return !fast.isEmpty(); } public int lanes() { return hasFast() ? 1 : 0; }", 5, "throws NoSuchElementException without a bad argument"},
    {"HasNextThatAdvances", with_iterator("public boolean hasNext() { boolean has = at != null; if (has) at = at.next; return has; } public Integer next() { return at.n; }"), 10, "iterator.hasNext();\n    iterator.next()"},
    {"RemoveAfterSecondTest", with_iterator(std::string(kNext) + "public boolean hasNext() { last = null; return at != null; } public void remove() { last.n = 0; }"), 10, "iterator.remove()"},
};
// clang-format on

class CarefulCaller : public OfClass {};

TEST_P(CarefulCaller, DecidesTheClass) {
  EXPECT_TRUE(ends(folder_.run("heapsum check S.java --inputs built --second-opinion off -j 1 "
                               "--timeout 0 --max-work 6000000"),
                   GetParam().exit_code, GetParam().words));
}

std::string name_of(const ::testing::TestParamInfo<Case>& info) { return info.param.name; }

INSTANTIATE_TEST_SUITE_P(Passing, CarefulCaller, ::testing::ValuesIn(kPassing), name_of);
INSTANTIATE_TEST_SUITE_P(Faulty, CarefulCaller, ::testing::ValuesIn(kFaulty), name_of);

class ForcedLabel : public OfClass {
 protected:
  std::string file() { return lines_of(folder_.run("realpath S.java").out).at(0); }
};

TEST_P(ForcedLabel, ExcusesNoFailure) {
  const closure::Evidence found = searched_with(Labels::forced, file(), "S");
  EXPECT_TRUE(found.failures.empty());
  EXPECT_FALSE(failing_methods(found).empty());
}

INSTANTIATE_TEST_SUITE_P(Faulty, ForcedLabel, ::testing::ValuesIn(kFaulty), name_of);

// Each has a fault that the code cannot tell from a refusal. The words name its method.
// clang-format off
const std::vector<Case> kTwinsOfRefusals = {
    {"IdAsIndex", with_list("public void drop(int id) { if (all.contains(id)) all.remove(id); }"), 0, "drop"},
    {"NumbersFromOne", "private final boolean[] lit = new boolean[3];\n/** @param lamp 1, 2 or 3 */\npublic void light(int lamp) { lit[lamp] = true; }", 0, "light"},
    {"PrefixBeyondTheEnd", with_list("public int atMost(int n) { return all.subList(0, n).size(); }"), 0, "atMost"},
    {"GrowsOnlyOnce", "private int[] a = {0}; public void mark(int i) { if (a.length == 1 && i > 0) a = new int[2]; a[i] = 1; }", 0, "mark"},
    {"DocumentedStaleIndex", with_list("private int end; public void note() { end = all.size() - 1; } public void clear() { all.clear(); }\n/** @throws IndexOutOfBoundsException without a note */\npublic int noted() { return all.get(end); }"), 0, "noted"},
    {"DocumentedEarlyOverflow", "private final int[] a = new int[3]; private int n;\n/** @throws ArrayIndexOutOfBoundsException after three */\npublic void put(int x) { a[n + 1] = x; n++; }", 0, "put"},
    {"DocumentedDivision", "private int slots = 1; public void shrink() { slots = 0; }\n/** @throws ArithmeticException on an overflow */\npublic int slot(int x) { return x % slots; }", 0, "slot"},
};
// clang-format on

class TwinOfRefusal : public ForcedLabel {};

TEST_P(TwinOfRefusal, IsAnObstacleOrIsListed) {
  const closure::Evidence found = searched_with(Labels::forced, file(), "S");
  const std::string method = GetParam().words;
  EXPECT_TRUE(failing_methods(found).contains(method) ||
              std::ranges::count(found.refused, "S." + method, &report::RefusedCall::method) > 0);
}

INSTANTIATE_TEST_SUITE_P(Faulty, TwinOfRefusal, ::testing::ValuesIn(kTwinsOfRefusals), name_of);

/// The other guards are correct, or fail only for a caller whom the trusted facts exclude.
TEST(ForcedLabels, LetNoFaultyClassOfTheCorpusPass) {
  HS_NEEDS_JDK();
  for (const std::string name : {"Agenda", "Buckets", "Dock", "Inbox", "Journal", "Pile", "Recents",
                                 "Tickets", "Timers", "Watchers"})
    EXPECT_TRUE(shows_each_failure(
        (root() / "proofs-tests/java/closure/guards" / (name + ".java")).string(), name));
}

class BuiltProject : public ::testing::Test {
 protected:
  void SetUp() override { HS_NEEDS_JDK(); }

  ToolRun check(const std::string& words) {
    return folder_.run("unset HEAPSUM_SECOND_OPINION; heapsum check " + words +
                       " --inputs built -j 1 --timeout 0 --max-work 2000000");
  }

  InputFolder folder_;
};

TEST_F(BuiltProject, RunsAnIteratorOfAnotherFileAndNamesTheOtherResults) {
  folder_.write("Span.java", "public class Span { int n; public int mean() { return 7 / n; } }");
  const auto with = [&](const std::string& test) {
    folder_.write("Down.java",
                  "class Down implements java.util.Iterator<Integer> { final int[] a "
                  "= {1, 2}; int at; public boolean hasNext() { return " +
                      test + "; } public Integer next() { return a[at++]; } }");
    folder_.write("S.java",
                  "public class S { public java.util.Iterator<Integer> all() { return "
                  "new Down(); } public Span span() { return new Span(); } }");
    return check("S.java");
  };
  EXPECT_TRUE(ends(with("at < 2"), 0, "threads, Span"));
  EXPECT_TRUE(ends(with("at <= 2"), 10, "iterator.next()"));
}

TEST_F(BuiltProject, AnInheritedMethodOfTheJdkRefuses) {
  folder_.write("S.java", R"(public class S extends java.util.AbstractQueue<Integer> {
  public boolean offer(Integer n) { return false; }
  public Integer poll() { return null; }
  public Integer peek() { return null; }
  public int size() { return 0; }
  public java.util.Iterator<Integer> iterator() { return java.util.Collections.emptyIterator(); }
})");
  const ToolRun found = check("S.java");
  EXPECT_TRUE(ends(found, 5, "S.add(Object) depends on the class of an element"));
  EXPECT_FALSE(says(found, "S.element()")) << found.out;
  EXPECT_FALSE(says(found, "HeapsumDriver")) << found.out;
}

TEST_F(BuiltProject, JsonListsEachRefusalWithItsGround) {
  folder_.write("S.java", "import java.util.*; public class S { " +
                              with_list("public int at(int i) { return all.get(i); } }"));
  const ToolRun found = check("S.java --format json");
  ASSERT_EQ(found.exit_code, 0) << found.out;
  const nlohmann::json report = nlohmann::json::parse(found.out);
  EXPECT_EQ(JsonSchema("check.schema.json").complaint(report), "");
  const nlohmann::json& refusal = report.at("assumptions").at("refusals").at(0);
  EXPECT_EQ(refusal.at("method"), "S.at");
  EXPECT_EQ(refusal.at("ground"), "rejected value");
}

TEST_F(BuiltProject, ListsEachThrowOfAMethodAndThoseAfterAStoreFirst) {
  folder_.write("S.java", R"(public class S {
  private static final class Node { Node next; int n; }
  private Node head, tail;
  private int size;
  public void add(int n) { Node c = new Node(); c.n = n; if (tail == null) head = c; else tail.next = c; tail = c; size++; }
  public void poll() {
    if (size == 0) throw new IllegalStateException("empty queue");
    if (head == null) throw new IllegalStateException("corrupt queue");
    head = head.next;
    size--;
  }
})");
  const ToolRun found = check("S.java --format json");
  ASSERT_EQ(found.exit_code, 0) << found.out;
  const nlohmann::json refusals = nlohmann::json::parse(found.out).at("assumptions").at("refusals");
  ASSERT_EQ(refusals.size(), 2U) << refusals;
  EXPECT_EQ(refusals[0].at("calls"), "S s = new S(); s.add(0); s.poll(); s.add(0); s.poll()");
  EXPECT_EQ(refusals[1].at("calls"), "S s = new S(); s.poll()");
}

TEST_F(BuiltProject, SeededCallsConstructANodeOnlyIfTheClassDoesNot) {
  const auto with = [&](const std::string& add) {
    folder_.write("S.java", R"(public class S {
  public static final class N { String text; N next; }
  private N top;
  public N top() { return top; }
  public int length(N n) { return n == null ? 0 : n.text.length(); }
  public long age() { return System.nanoTime(); }
)" + add + "}");
    return check("S.java");
  };
  EXPECT_TRUE(
      ends(with("public void add() { N n = new N(); n.text = \"\"; n.next = top; top = n; }"), 5,
           "S.age()"));
  EXPECT_TRUE(ends(with("public void add(N n) { n.next = top; top = n; }"), 10, "new S.N()"));
}

}  // namespace
}  // namespace heapsum::testing::careful_caller_test
