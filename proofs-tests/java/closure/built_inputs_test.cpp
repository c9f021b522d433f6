// SPDX-License-Identifier: Apache-2.0
// check --inputs built, and the same search in scan (docs/reference/java-commands.md).
#include <string>
#include <vector>

#include "../../cli/reading/folder.hpp"
#include "forced_labels.hpp"
#include "java/java_tests.hpp"

#include <heapsum/api.hpp>

namespace heapsum::testing::built_inputs_test {
namespace {

constexpr const char* kLimits = " -j 1 --timeout 0 --max-work 6000000";
constexpr const char* kClosed = "No sequence of public calls fails";

class BuiltInputs : public ::testing::Test {
 protected:
  void SetUp() override { HS_NEEDS_JDK(); }

  void write_stack(const std::string& members) {
    folder_.write("S.java", R"(import java.util.*;
enum Keep { ALL, NONE }
public final class S<T> {
  private static final class Cell<T> { T item; Cell<T> next; }
  private Cell<T> top; private int size;
  public void push(T t) { Cell<T> c = new Cell<>(); c.item = t; c.next = top; top = c; size++; }
  public T second() { return size < 2 ? null : top.next.item; }
)" + members + "}");
  }

  ToolRun run(const std::string& line) { return folder_.run(line + kLimits); }

  InputFolder folder_;
};

struct Case {
  const char *name, *members;
  int exit_code;
  const char* words;
  const char* options = "";
};

void PrintTo(const Case& c, std::ostream* out) { *out << c.name; }

class BuiltMember : public BuiltInputs, public ::testing::WithParamInterface<Case> {};

/// No seeded calls hide what the search answers.
TEST_P(BuiltMember, DecidesTheClass) {
  const Case& c = GetParam();
  write_stack(c.members);
  EXPECT_TRUE(ends(
      run(std::string("heapsum check S.java --inputs built --second-opinion off ") + c.options),
      c.exit_code, c.words));
}

// clang-format off
const std::vector<Case> kMembers = {
    {"Enum", "public void m(Keep k) { switch (k) { case NONE: top = null; size = 0; default: } }", 0, kClosed},
    {"WrongEnum", "public void m(Keep k) { switch (k) { case NONE: top = null; default: } }", 10, "Keep.NONE"},
    {"Bulk", "public void m(Iterable<T> all) { for (T t : all) push(t); }", 0, "with new, modifiable arguments of up"},
    {"WrongBulk", "public void m(List<T> all) { for (T t : all) push(t); if (all.size() == 2) top.next = null; }", 10, ".add("},
    {"WrongMap", "public void m(Map<T, T> all) { size += all.size(); }", 10, ".put("},
    {"WrongArray", "public void m(long[] a) { if (a.length == 2 && a[0] - a[1] == 77) top = null; }", 10, "new long[]"},
    {"LongArray", "public void m(int[] a) { if (a.length == 9) top = null; }", 5, "in S.m has code that never ran"},
    {"KeptArray", "private int[] a = {}; public void m(int[] b) { if (b.length > 0) a = b; }", 5, "shares an array"},
    {"HashTable", "private final Set<T> seen = new HashSet<>(); public void m(T t) { if (size == 1) seen.add(t); }", 0, "lawful-elements"},
    {"OrderOfTable", "public void m(T a, T b) { Set<T> s = new HashSet<>(); s.add(a); s.add(b); if (s.iterator().next() != a) top = null; }", 10, "s.second()"},
    {"EighthCell", "public void m() { if (size == 8) top = null; }", 10, "s.m()"},
    {"HundredthCell", "public void m() { if (size == 100) top = null; }", 5, "in S.m has code that never ran"},
    {"UnreachedRefusal", "public void m() { if (size > 100) throw new IllegalStateException(\"\" + top.item); }", 0, kClosed},
    {"UnreachedAssertion", "public void m() { if (size > 100)\n assert false; }", 5, "line 9 in S.m"},
    {"Assertion", "public void m() { assert size != 3; }", 10, "error: assertion failure"},
    {"Recursion", "public int m() { return n(top); } private int n(Cell<T> c) { return c == null ? 0 : 1 + n(c.next); }", 0, "trusted: shallow-recursion"},
    {"EndlessRecursion", "public int m() { return n(top); } private int n(Cell<T> c) { return c == null ? 0 : 1 + n(c); }", 10, "StackOverflowError"},
    {"EndlessLoop", "public void m() { Cell<T> c = top; while (c != null && c.next != null) c = top; }", 10, "error: endless loop"},
    {"NullElement", "public int m() { return size == 0 ? 0 : top.item.hashCode(); }", 0, "trusted: non-null-arguments"},
    {"CodeForNull", "public void m() { if (size > 0 && top.item == null) { top = top.next; size--; } }", 0, kClosed},
    {"PublicField", "public int slack; public void m() { size += slack; }", 0, "construct no node: S.slack"},
    {"Helper", "void cut() { top = null; } public void clear() { cut(); size = 0; }", 0, "threads, S.cut()"},
    {"PackageMethod", "void cut() { top = null; }", 10, "s.cut()"},
    {"Callback", "public void m(Runnable r) { size++; r.run(); size--; }", 0, "trusted: lawful-callbacks"},
    {"Equals", "public boolean equals(Object o) { return o instanceof S<?> s && s.size == size; }", 0, "two instances"},
    {"WrongEquals", "public boolean equals(Object o) { return o instanceof S<?> s && size > 0 && s.top.item == top.item; }", 10, ".equals(s"},
    {"Capacity", "private int[] a = {0}; public void m(int n) { if (n >= 0) a = new int[n]; } public int first() { return a[0]; }", 10, "s.m(0)"},
    {"StaticBug", "public static int m(int n) { return 7 / (n - 3); }", 10, "division by zero"},
    {"StaticRefusal", "public static int m(int n) { if (n < 1) throw new IllegalArgumentException(); return 7 / n; }", 0, "1 static method has no bug"},
    {"Invariant", "boolean ok() { return (top == null) == (size == 0); }", 0, "or breaks ok", "--assume-method ok"},
    {"SilentCorruption", "boolean ok() { return (top == null) == (size == 0); } public void m() { size = 0; }", 10, "s.m();\n    assert s.ok()", "--assume-method S.ok"},
    {"TooStrongInvariant", "private boolean ok() { return size < 3; }", 10, "error: invariant failure: ok()", "--assume-method ok"},
    {"Main", "public static void main(String[] a) throws Exception { System.in.read(); }", 0, "threads, S.main"},
    {"Chance", "private final Random r = new Random(); public void m(T t) { if (r.nextInt(9) == 8) push(t); }", 0, kClosed},
    {"BadLuck", "private final Random r = new Random(); public void m() { if (r.nextInt() == 8) top = null; }", 5, "did not reproduce"},
    {"Refusal", "public T m() { if (size == 0) throw new NoSuchElementException(); return top.item; }", 0, "S.m refuses with NoSuchElementException"},
    {"OwnBadArgument", "public int at(int i) { if (i >= size) throw new IndexOutOfBoundsException(); return i; } public int m() { return at(size); }", 5, "S.m() throws IndexOutOfBounds"},
    {"OwnIterator", "private class It { int n = size; void step() { if (n != size) throw new ConcurrentModificationException(); } } public void m() { It it = new It(); if (size > 0) { top = top.next; size--; } it.step(); }", 5, "its own iterator"},
    {"CastOfCollection", "public int m(Collection<T> all) { return ((List<T>) all).size(); }", 5, "depends on the class of the caller's"},
    {"ObjectOfSibling", "public Mean m() { Mean x = new Mean(); x.n = size; return x; } } class Mean { int n = 1; int get() { return 7 / n; }", 10, "mean.get()"},
    {"CapturedLocal", "public Runnable m() { Cell<T> c = top; return new Runnable() { public void run() { if (c != null) c.item = null; } }; }", 0, kClosed},
    {"CutSeparator", R"(public String m() { StringBuilder b = new StringBuilder("["); for (Cell<T> c = top; c != null; c = c.next) b.append(c.item).append(", "); if (b.length() > 1) b.setLength(b.length() - 2); return b.toString().trim(); })", 0, kClosed},
    {"CutOfEmptyText", R"(public String m() { StringBuilder b = new StringBuilder("["); for (Cell<T> c = top; c != null; c = c.next) b.append(c.item).append(", "); b.append(size); return b.substring(0, b.length() - 3); })", 5, "S.m() depends on the contents of a string"},
    {"CutBeyondText", R"(public void m() { StringBuilder b = new StringBuilder("["); for (Cell<T> c = top; c != null; c = c.next) b.append(c.item).append(", "); if (size > 0) b.deleteCharAt(b.length()); })", 5, "S.m() depends on the contents of a string"},
    {"LengthOfArgument", "public void m(String s) { if (s.length() == 40) top = null; }", 5, "inconclusive"},
    {"DeadInConstructor", "public S(int n) { if (n >= 0) fit(n); } private void fit(int n) { for (; size > n; size--) top = top.next; }", 0, kClosed},
    {"LiveInConstructor", "private static int most; public void m() { most = size; } public S() { if (most == 100) top = top.next; }", 5, "inconclusive"},
    {"LiveInCopy", "public S() { } public S(S<T> s) { if (s.size == 100) top = top.next; }", 5, "has code that never ran"},
    {"UnreachedLog", R"(public void m() { if (size < 0) Log.println("odd"); } } class Log { static final String TAB = " ".concat(" "); static void println(Object o) { })", 0, kClosed},
    {"EqualKey", "public int m(List<T> key) { Map<List<T>, Integer> all = new HashMap<>(); all.put(new ArrayList<>(), 0); return 7 / all.getOrDefault(key, 1); }", 5, "hashes both"},
    {"SharedBuilder", "public void m(StringBuilder a, StringBuilder b) { if (a.length() > 0) { b.setLength(0); a.deleteCharAt(0); } }", 5, "contents of a string"},
    {"OwnHasNext", "private class It { Cell<T> c = top; boolean hasNext() { return top != null; } void next() { if (c == null) throw new NoSuchElementException(); c = c.next; } } public void m() { for (It it = new It(); it.hasNext(); ) it.next(); }", 5, "its own iterator"},
    {"NullStream", "private java.io.PrintStream log; public void m() { if (size == 100) log.println(size); }", 5, "has code that never ran"},
    {"BesideCounters", "private final int[] uses = new int[24]; public void m() { uses[0]++; if (size == 4) top = null; }", 10, "s.m()"},
    {"CountersInRows", "private final long[][] uses = new long[2][12]; public int m() { uses[1][3]++; return 7 / (size - 3); }", 10, "s.m()"},
    {"PackageConstant", "static final class Step { private final int n; private Step(int n) { this.n = n; } } static final Step TWO = new Step(2); public void m(Step s) { if (s.n == 2) top = null; }", 10, "S.TWO"},
    {"PublicArrayOfObjects", "public static final class Box { private Box() { } public int get() { return 7 / 0; } } public final Box[] boxes = {new Box()};", 5, "S.boxes hands out"},
    {"PublicArrayOfNumbers", "public final int[] marks = {1}; public int m() { return 7 / marks[0]; }", 0, "S.marks"},
    {"OwnIndexBesideArgument", "private final int[] a = new int[2]; public void m(int i) { a[i] = a[size]; }", 10, "index out of bounds"},
    {"OwnIndexInSecondCall", "private final List<Integer> a = Arrays.asList(1, 2); public int m(int i) { return a.get(size) + a.get(i); }", 10, "bounds: this.a.get(this.size)"},
    {"OverrunBehindHelper", "private final int[] a = new int[2]; private int ok(int i) { if (i < 0 || i >= size) throw new IndexOutOfBoundsException(); return i; }\n/** @throws IndexOutOfBoundsException for a bad i */\npublic int m(int i) { return a[ok(i)]; }", 10, "s.m(2)"},
    {"OverrunBehindPredicate", "private final int[] a = new int[2]; private boolean has(int i) { return i >= 0 && i < size; } public int m(int i) { return has(i) ? a[i] : 0; }", 10, "s.m(2)"},
    {"OverrunBehindChain", "private final int[] a = new int[2]; private boolean has(int i) { return fits(i); } private boolean fits(int i) { return i >= 0 && i < size; } public int m(int i) { return has(i) ? a[i] : 0; }", 10, "s.m(2)"},
    {"SelectingPredicate", "private final int[] a = new int[4]; private static boolean low(int i) { return i < 2; } public int m(int i) { return low(i) ? a[i] : -a[i]; }", 0, "S.m refuses with ArrayIndexOutOfBoundsException"},
    {"OverrunBesideFreeNumber", "private final int[] a = new int[2]; private int n; private int[] row(int i) { if (i != 0) throw new IndexOutOfBoundsException(); return a; }\n/** @throws IndexOutOfBoundsException for a bad i */\npublic void m(int i, int v) { row(i)[n] = v; n++; }", 5, "without a bad argument"},
    {"ListOverrunBesideFreeNumber", "private final List<Long> a = new ArrayList<>(); private List<Long> row(int i) { if (i != 0) throw new IndexOutOfBoundsException(); return a; }\n/** @throws IndexOutOfBoundsException for a bad i */\npublic boolean m(long v, int i) { return v > 0 && row(i).get(size) == v; }", 5, "without a bad argument"},
    {"DocumentedFullArray", "private final int[] a = new int[2]; private int n;\n/** @throws IndexOutOfBoundsException if it is full */\npublic void m(int v) { a[n] = v; n++; }", 0, "S.m refuses with ArrayIndexOutOfBoundsException"},
    {"NegativeSizeBehindCheck", "public int[] m(int n) { if (n < 0 || n > size) throw new IllegalArgumentException(); return new int[n - 1]; }", 5, "NegativeArraySizeException without a bad argument"},
    {"NegativeSize", "public int[] m(int n) { return new int[n]; }", 0, "S.m refuses with NegativeArraySizeException"},
    {"RandomLength", "private final int[] a = new int[4]; public int m() { return a[new int[1 + new Random().nextInt(5)].length - 1]; }", 5, "may be random"},
    {"NeighbourInArray", "public Part[] m() { Part p = new Part(); p.n = 0; return new Part[] {p}; } } class Part { int n = 1; public int mean() { return 6 / n; }", 5, "hands out a part of the state in an array"},
    {"NeighbourInList", "public List<Part> m() { Part p = new Part(); p.n = 0; List<Part> all = new ArrayList<>(); all.add(p); return all; } } class Part { int n = 1; public int mean() { return 6 / n; }", 5, "hands out a part of the state"},
    {"EqualsOfWiderType", "public boolean equals(Object o) { return o instanceof Iterable && ((S<?>) o).size == size; }", 5, "depends on the class of"},
    {"EqualsOfOwnClass", "public boolean equals(Object o) { return o instanceof S && ((S<?>) o).size == size; }", 0, kClosed},
    {"OverrunBesideArray", "private final int[] a = new int[2]; private int n; private int[] row(int i) { if (i != 0) throw new IndexOutOfBoundsException(); return a; }\n/** @throws IndexOutOfBoundsException for a bad i */\npublic void m(int i, int[] v) { row(i)[n] = v.length; n++; }", 5, "without a bad argument"},
    {"RangeOfJdkBehindCheck", "private final int[] a = new int[2]; public int[] m(int n) { if (n < 0 || n > 1) return null; return Arrays.copyOfRange(a, size > 0 ? 1 : 0, n); }", 5, "IllegalArgumentException without a bad argument"},
    {"RefusalOfJdkBehindTest", "private final LinkedList<Object> out = new LinkedList<>(); public void put() { if (out.isEmpty()) out.push(\"x\"); } public Object m() { if (size == 0) return null; return out.pop(); }", 5, "NoSuchElementException without a bad argument"},
    {"RefusalOfJdkBesideElements", "private final LinkedList<Object> out = new LinkedList<>(); public void put() { if (out.isEmpty()) out.push(\"x\"); } public Object m() { return out.pop(); }", 5, "NoSuchElementException without a bad argument"},
    {"NullSetting", "private Integer most = 3; public void limit(Integer n) { most = n; } public boolean m() { return most == size; }", 0, "trusted: non-null-arguments"},
    {"NullName", "private String name = \"\"; public void call(String n) { name = n; } public boolean m() { return name.isEmpty(); }", 0, "trusted: non-null-arguments"},
    {"CountedLength", "private int beats; public void beat() { beats++; } public int m() { return 100 / (16 - new int[beats].length); }", 5, "an array of unbounded length"},
    {"TwiceCountedLength", "private int beats; public void beat() { beats++; } public int m() { return 100 / (64 - new int[2 * (beats & 63)].length); }", 5, "an array of unbounded length"},
    {"BadIndex", "private final int[] a = new int[2]; public int m(int i) { return a[i]; }", 0, "S.m refuses with ArrayIndexOutOfBoundsException"},
    {"NullCheckOfJavac", "private final class In { final class Most { } } private In in; public void m() { if (size == 2) in.new Most(); }", 10, "s.m()"},
    {"NullCheckOfOwnLink", "public void m() { if (size > 0) Objects.requireNonNull(top.next); }", 5, "S.m() throws NullPointerException without a bad argument"},
    {"NullCheckOfArgument", "public void m(T t) { push(Objects.requireNonNull(t)); }", 0, "trusted: non-null-arguments"},
    {"CastOfOwnNode", "public static class N { private N() { } } public static final class P extends N { } private final N root = new N(); private N last = root; public boolean is(N n) { return n == last; } public void grow() { last = new P(); } public void m() { last = (P) last; }", 5, "ClassCastException without a bad argument"},
    {"InvariantBesideIterator", "boolean ok() { return (top == null) == (size == 0); } public Runnable m() { return new Runnable() { public void run() { size = 0; } }; }", 10, "runnable.run();", "--assume-method ok"},
    {"MisspeltInvariant", "boolean ok() { return true; }", 2, "no method with a body okay", "--assume-method okay"},
    {"OtherEntry", "public int m() { return 7 / size; }", 0, "fails in S.second", "--entry second"},
    {"OtherLabel", "", 1, "exclude each other", "--fail-on null"},
};
// clang-format on
INSTANTIATE_TEST_SUITE_P(Built, BuiltMember, ::testing::ValuesIn(kMembers),
                         [](const auto& one) { return std::string(one.param.name); });

/// Returns the members whose class has a failure that the search reaches.
std::vector<Case> failing_members() {
  std::vector<Case> all;
  std::ranges::copy_if(kMembers, std::back_inserter(all), [](const Case& c) {
    const std::string_view name = c.name, words = c.words;
    const bool is_exception = c.exit_code == 10
                                  ? !name.starts_with("Endless") && !name.starts_with("Static")
                                  : words.ends_with("without a bad argument");
    return is_exception && *c.options == 0;
  });
  return all;
}

class FailingMember : public BuiltMember {};

TEST_P(FailingMember, IsNotHiddenByAForcedLabel) {
  write_stack(GetParam().members);
  EXPECT_TRUE(shows_each_failure(lines_of(folder_.run("realpath S.java").out).at(0), "S"));
}

INSTANTIATE_TEST_SUITE_P(Built, FailingMember, ::testing::ValuesIn(failing_members()),
                         [](const auto& one) { return std::string(one.param.name); });

/// The third link still points to the second after that is cut out, which shows only once the third is cut out too.
constexpr const char* kHandles = R"(public class S {
  public final class Link {
    private Link before, after; private boolean isOut;
    private Link() {}
    public void cut() {
      if (isOut) return;
      isOut = true; count--;
      if (before != null) before.after = after; else if ((head = after) != null) head.before = null;
    }
  }
  private Link head; private int count;
  public Link add() { Link l = new Link(); if ((l.after = head) != null) head.before = l; count++; return head = l; }
  public void verify() { int n = count; for (Link l = head; l != null; l = l.after) n--; assert n == 0; }
})";

TEST_F(BuiltInputs, CallersKeepEveryHandle) {
  folder_.write("S.java", kHandles);
  EXPECT_TRUE(
      ends(run("heapsum check S.java --inputs built --second-opinion off"), 10, "link2.cut()"));
  EXPECT_TRUE(ends(run("heapsum check S.java --entry verify --calls 0 --fail-on bug --accept "
                       "k,unwind,arrays,calls"),
                   10, "link2.cut()"));
}

TEST_F(BuiltInputs, ACorrectTreePassesInAFewLinesWithOnlyTheFactsThatItUses) {
  const ToolRun found = shell(
      std::string("heapsum check proofs-tests/java/closure/correct/Balanced.java --inputs built") +
      kLimits);
  EXPECT_TRUE(ends(found, 0, "trusted: shallow-recursion"));
  EXPECT_FALSE(says(found, "encapsulated")) << found.out;
  EXPECT_LE(lines_of(found.out).size(), 10U) << found.out;
  EXPECT_TRUE(found.out.ends_with("\nsafe within bounds\n")) << found.out;
}

TEST_F(BuiltInputs, AClassWithoutAStateOrWithoutWorkIsInconclusive) {
  folder_.write("A.java", "public abstract class A { int n; public int m() { return 7 / n; } }");
  EXPECT_TRUE(ends(run("heapsum check A.java --inputs built"), 5, "A.m() never ran"));
  write_stack("");
  EXPECT_TRUE(
      ends(folder_.run("heapsum check S.java --inputs built --max-work 300"), 5, "limit on work"));
}

TEST_F(BuiltInputs, AnAbstractClassIsCheckedInItsSubclasses) {
  const auto with = [&](const std::string& pop, const std::string& more) {
    folder_.write("S.java", R"(public class S extends Base { }
abstract class Base {
  private static final class Cell { Cell next; }
  private Cell top;
  public void push() { Cell c = new Cell(); c.next = top; top = c; }
  int step() { return 1; }
  public void pop() { if (top != null) for (int n = step(); n > 0; n--) top = )" +
                                pop + "; }\n}\n" + more);
    return run("heapsum check S.java --inputs built --second-opinion off");
  };
  EXPECT_TRUE(ends(with("top.next", ""), 0, kClosed));
  const ToolRun faulty = with("top.next.next", "");
  EXPECT_TRUE(ends(faulty, 10, "s.push();\n    s.pop()"));
  EXPECT_FALSE(says(faulty, "pop is not a public call")) << faulty.out;
  EXPECT_TRUE(
      ends(with("top.next", "class T extends Base { int step() { return 2; } }"), 10, "t.pop()"));
}

/// No call leaves an index of 3 in the array, so a check of the method on any array would be a false alarm.
TEST_F(BuiltInputs, AStaticArrayThatMethodsChangeIsState) {
  const auto with = [&](const std::string& next, const std::string& store) {
    folder_.write("A.java", "public class A { private static final int[] NEXT = " + next +
                                ", AT = {0}; public static int m() { int n = NEXT[AT[0]]; " +
                                store + "; return n; } }");
    return run("heapsum check A.java --inputs built --second-opinion off");
  };
  EXPECT_TRUE(ends(with("{1, 2, 0}", "AT[0] = n"), 0, kClosed));
  EXPECT_TRUE(ends(with("{1, 2, 0}", "java.util.Arrays.fill(AT, n)"), 0, kClosed));
  EXPECT_TRUE(ends(with("{1, 2, 3}", "int[] at = AT; at[0] = n"), 10,
                   "A.m();\n    A.m();\n    A.m();\n    A.m()"));
}

TEST_F(BuiltInputs, AFolderAndAJarHaveEveryReportAndABaseline) {
  write_stack("public int m() { return 7 / (size - 2); }");
  const ToolRun all =
      run("heapsum check . --inputs built --report json=r.json --report sarif=r.sarif --report "
          "junit-xml=r.xml --report html=r.html");
  EXPECT_TRUE(ends(all, 10, "S.java:8: error: division by zero"));
  EXPECT_EQ(folder_.run("grep -l 's.push(' r.json r.sarif r.xml r.html | wc -l").out, "4\n");
  ASSERT_EQ(run("javac -g -d c S.java && jar cf s.jar -C c . && heapsum check s.jar --inputs built "
                "--write-baseline b.json")
                .exit_code,
            0);
  EXPECT_TRUE(
      ends(run("heapsum check s.jar --inputs built --baseline b.json"), 0, "1 defect is excused"));
}

TEST_F(BuiltInputs, TheLibraryHasTheVerdictAndTheCalls) {
  const auto judged = [&](const std::string& members) {
    write_stack(members);
    return std::get<api::Judgement>(
        api::check({.program = lines_of(folder_.run("realpath S.java").out).at(0),
                    .with_built_inputs = true}));
  };
  EXPECT_EQ(judged("").verdict, api::Verdict::safe_within_bounds);
  EXPECT_EQ(judged("public void m() { top = null; }").defects.at(0).calls.back(), "s.second()");
}

TEST_F(BuiltInputs, ScanSaysWhatTheSearchCoveredAndReportsItsBugs) {
  write_stack("");
  EXPECT_TRUE(ends(run("heapsum scan S.java"), 0, "1 of 1 linked class closed"));
  write_stack("public void m() { if (size == 100) size = 0; }");
  EXPECT_TRUE(ends(run("heapsum scan S.java"), 0, "0 of 1 linked class closed"));
  folder_.write("S.java", kHandles);
  EXPECT_TRUE(ends(run("heapsum scan S.java --search symbolic"), 10, "link2.cut()"));
}

TEST_F(BuiltInputs, TheDefaultReportFoldsOverflowsOnCyclesAndNamesTheOption) {
  write_stack(
      "public int m() { return n(top); } private int n(Cell<T> c) { return c == null ? 0 : 1 + "
      "n(c.next); }");
  const ToolRun found = run("heapsum check S.java --entry m");
  EXPECT_TRUE(ends(found, 10, "S.m: 1 failure needs objects outside"));
  EXPECT_TRUE(says(found, "--inputs built"));
  EXPECT_FALSE(says(found, "error:")) << found.out;
}

}  // namespace
}  // namespace heapsum::testing::built_inputs_test
