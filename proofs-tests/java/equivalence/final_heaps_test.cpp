// SPDX-License-Identifier: Apache-2.0
// Generated tests and equiv look at the objects that calls leave. JUnit on an edited class is the judge of a test.
#include <algorithm>
#include <string>

#include "../../cli/reading/folder.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::final_heaps_test {
namespace {

class FinalHeaps : public ::testing::Test {
 protected:
  void SetUp() override { HS_NEEDS_JUNIT(); }

  /// `junit VERSION CLASS` compiles the tests for Java 8.
  [[nodiscard]] ToolRun run(const std::string& line) const {
    return folder_.run(R"(unset HEAPSUM_SECOND_OPINION
bounded() { heapsum "$@" -j 1 --max-work 2000000; }
export CLASSPATH=classes:/usr/share/java/junit4.jar
compile() { javac --release 8 -d classes $1/*.java heapsum-tests/*.java; }
junit() { compile $1 && java -XX:TieredStopAtLevel=1 org.junit.runner.JUnitCore $2; }
)" + line);
  }
  /// Writes old/S.java, and new/S.java with the edit of a sed script.
  void versions(const std::string& source, const std::string& edit) const {
    folder_.write("old/S.java", source);
    ASSERT_EQ(run("mkdir -p new && sed '" + edit + "' old/S.java > new/S.java").exit_code, 0);
  }
  [[nodiscard]] std::string tests() const { return run("cat heapsum-tests/*Test.java").out; }
  /// Generates tests that all pass, and expects one of each method to fail on the new version.
  void expect_caught(const std::string& options, const std::vector<std::string>& methods) const {
    const ToolRun made = run("bounded testgen old/S.java " + options);
    ASSERT_TRUE(ends(made, 0, " passed"));
    EXPECT_FALSE(says(made, "left out")) << made.out;
    const ToolRun judged = run("junit new STest");
    for (const std::string& method : methods)
      EXPECT_TRUE(ends(judged, 1, ") " + method + "_returns")) << tests();
  }

  InputFolder folder_;
};

constexpr const char* kNodes = R"(public class S {
  public static class Node {
    public int value; public Node next;
    public Node(int value, Node next) { this.value = value; this.next = next; }
  }
  public static Node reversed(Node head) {
    Node done = null;
    while (head != null) { Node rest = head.next; head.next = done; done = head; head = rest; }
    return done;
  }
  public static void swap(Node a, Node b) { int kept = a.value; a.value = b.value; b.value = kept; }
  public static void cross(Node a, Node b) { Node kept = a.next; a.next = b.next; b.next = kept; }
  public static Node copy(Node n) { Node c = new Node(n.value, n.next); return c; }
})";
constexpr const char* kWrongNodes =
    "s/Node done = null;/Node done = head; head = null;/; s/b.[a-z]* = kept;//; s/return c;/return "
    "n;/";

constexpr const char* kRing = R"(import java.util.*;
public class S<T> implements Iterable<T> {
  private final class Cell { T item; Cell next; }
  private Cell top;
  public void push(T item) { Cell c = new Cell(); c.item = item; c.next = top; top = c; }
  public Iterator<T> iterator() { return new Iterator<T>() {
    private Cell at = top;
    public boolean hasNext() { return at != null; }
    public T next() { T item = at.item; at = at.next; return item; }
  }; }
  public static final class Trie {
    private final Map<Character, Trie> children = new HashMap<>();
    private Trie parent;
    public Map<Character, Trie> getChildren() { return Collections.unmodifiableMap(children); }
    public Trie getParent() { return parent; }
    public void grow(char c) { Trie t = new Trie(); t.parent = this; children.put(c, t); }
  }
})";
constexpr const char* kWrongRing = "s/c.next = top;//; s/t.parent = this;/t.parent = t;/";

TEST_F(FinalHeaps, TestsByCallsAssertTheFieldsAndTheSharingOfResultsAndArguments) {
  versions(kNodes, kWrongNodes);
  expect_caught("", {"reversed", "swap", "cross", "copy"});
}

TEST_F(FinalHeaps, TestsByCallsFollowIteratorsGettersAndMaps) {
  versions(kRing, kWrongRing);
  expect_caught("", {"push", "grow"});
}

TEST_F(FinalHeaps, TestsOfPathsTakeDistinctObjectsAndValuesAndAlsoAnAliasedInput) {
  versions(kNodes, kWrongNodes);
  for (const std::string sets : {"", "--sets listed"}) {
    expect_caught("--cover paths " + sets, {"reversed", "swap", "cross"});
    EXPECT_EQ(run(R"(grep -cE 'S.swap\((\w+), \1\)' heapsum-tests/STest.java)").out, "1\n")
        << tests();
  }
}

TEST_F(FinalHeaps, ARemovalWithAnyNameDrainsAQueueAlsoBehindABridge) {
  versions(R"(abstract class S {
      private static final class Place { int time; Place next; }
      private Place best;
      public void finish(int time) { Place p = new Place(); p.time = time; p.next = best; best = p; }
      public int award() { if (best == null) return -1; int time = best.time; best = best.next; return time; }
      public boolean isEmpty() { return best == null; }
    })",
           "s/p.next = best;//");
  for (const std::string version : {"old", "new"})
    folder_.write(version + "/Line.java", "public class Line extends S {}");
  ASSERT_EQ(run("bounded testgen old").exit_code, 0);
  EXPECT_TRUE(ends(run("junit new STest"), 1, ") finish_returns")) << tests();
}

TEST_F(FinalHeaps, EquivShowsAPathThroughObjectsAsCallsWithTestsThatFail) {
  versions(kRing, kWrongRing);
  const ToolRun found = run("bounded equiv old new --tests heapsum-tests");
  for (const char* words : {"iterator.next()\n  old     returns 1\n",
                            ".getParent()\n  old     returns the object at trie\n"})
    EXPECT_TRUE(ends(found, 10, words));
  EXPECT_TRUE(ends(run("junit new 'SEquivTest S_TrieEquivTest'"), 1, "Tests run: 2,  Failures: 2"))
      << tests();
}

TEST_F(FinalHeaps, EquivComparesAnyContainerButNotTheOrderOfAHashTable) {
  versions(R"(import java.util.*;
    public class S {
      private final List<Integer> all = new ArrayList<>();
      public void add(int n) { all.add(n); }
      private List<Integer> first() { return all.subList(0, Math.min(all.size(), 77)); }
      public Collection<Integer> places() { return new ArrayList<>(first()); }
      public Object unique() { return new HashSet<>(first()); }
      public Set<Integer> spread() { Set<Integer> s = new HashSet<>(77); s.addAll(all); return s; }
    })",
           "s/77/25/");
  const ToolRun found =
      run("heapsum equiv old new -j 1 --max-work 4000000 --accept k,unwind,arrays,calls");
  for (const char* call : {"s.places()\n", "s.unique()\n"}) EXPECT_TRUE(ends(found, 10, call));
  EXPECT_FALSE(says(found, "s.spread()")) << found.out;
}

TEST_F(FinalHeaps, EquivGoesOnWithCallsThatReadAPrivateDifference) {
  versions(R"(public class S {
      private static final class Cell { int item; Cell next, back; }
      private Cell last;
      public void add(int item) { Cell c = new Cell(); c.item = item; c.back = last; last = c; }
      public void undo() { if (last != null) last = last.back; }
      public String top() { return last == null ? "nothing,   as far as this stack can tell after all the calls that it has seen since it was built" : "some"; }
    })",
           "s/c.back = last/c.next = last/");
  const ToolRun found = run("bounded equiv old new --fail-on bug");
  for (const char* words :
       {"S.java:4: difference", "s.undo();\n", "new     returns \"nothing,   as far"})
    EXPECT_TRUE(ends(found, 10, words));
}

TEST_F(FinalHeaps, APrivateDifferenceThatNoCallShowsIsNoBug) {
  versions(R"(public class S {
      private int n, uses;
      public void set(int to) { n = to; uses += 77; }
      public int get() { return n; }
    })",
           "s/77/78/");
  EXPECT_TRUE(ends(run("bounded equiv old new --fail-on bug"), 5, "calls may not build"));
}

TEST_F(FinalHeaps, EqualObjectsOfAValueBasedClassDoNotDiffer) {
  versions(R"(import java.time.*; import java.util.*;
    public class S {
      public static Optional<Integer> a(Optional<Integer> o) { return o.isPresent() ? /**/Optional.of(o.get())/**/ : o; }
      public static OptionalInt b(OptionalInt o) { return o.isPresent() ? /**/OptionalInt.of(o.getAsInt())/**/ : o; }
      public static Period c(Period o) { return o.getDays() > 0 ? /**/Period.of(o.getYears(), o.getMonths(), o.getDays())/**/ : o; }
    })",
           R"(s,/\*.*\*/,o,)");
  EXPECT_TRUE(
      ends(run("bounded equiv old new --accept arrays"), 0, "\nequivalent within bounds\n"));
}

TEST_F(FinalHeaps, TheFirstAssertOfAClassIsAChangeOnlyIfItCanFail) {
  for (const std::string more : {"", "static final Object LOCK = new Object();"}) {
    const std::string source =
        "public class S { " + more +
        " private int n; public void set(int to) { n = to < 0 ? 0 : to; /**/ } }";
    versions(source, R"(s,/\*\*/,assert n >= 0;,)");
    for (const std::string pair : {"old new", "new old"})
      EXPECT_TRUE(ends(run("bounded equiv --replay off " + pair), 0, "\nequivalent\n"));
    versions(source, R"(s,/\*\*/,assert n > 0;,)");
    EXPECT_TRUE(ends(run("bounded equiv --replay off old new"), 10, "throws AssertionError"));
  }
  versions("public class S { public static int of(int[] a) { /**/ return a.length; } }",
           R"(s,/\*\*/,assert a.length < 5000;,)");
  EXPECT_TRUE(ends(run("bounded equiv --replay off old new --max-array-length 2 --accept arrays"),
                   5, "no path within the bounds"));
}

TEST_F(FinalHeaps, RemovingAnUnreadFieldIsAChangeOnlyIfItIsSerialized) {
  const std::string body = R"( { private int n;
    private final Object unused = new Object();
    private S() {} public static S empty() { return new S(); } public int add() { return ++n; } })";
  versions("public class S" + body, "/unused/d");
  EXPECT_TRUE(ends(run("bounded equiv old new --replay off"), 0, "\nequivalent\n"));
  versions("public class S implements java.io.Serializable" + body, "/unused/d");
  EXPECT_TRUE(ends(run("bounded equiv old new --replay off"), 5, "a new S outlives the call"));
}

TEST_F(FinalHeaps, OnlyAnInitializerWithObjectsOfTheProgramMayCallBack) {
  for (const std::string elements : {"1, 2", "new S(), new S()"}) {
    versions(R"(import java.util.*;
      public class S implements Comparable<S> {
        private static final Set<Object> ALL = new TreeSet<>(Arrays.asList()" +
                 elements + R"());
        public static int count() { return ALL.size(); }
        public static int digits(int n) { int all = 0; for (; n > 0; n /= 10) all++; return all; }
        public int compareTo(S other) { return 77; }
      })",
             "s/77/0/");
    const ToolRun found = run("heapsum equiv old new --replay off -j 1 --max-work 600000");
    EXPECT_TRUE(ends(found, 10, "\nS.compareTo "));
    EXPECT_EQ(says(found, "\nS.digits "), elements != "1, 2") << found.out;
  }
}

TEST_F(FinalHeaps, AnInitializerAffectsItsClassOnlyIfItMayRunTheEdit) {
  const std::vector<std::pair<std::string, bool>> initializers{
      {"Collections.unmodifiableList(Arrays.asList(new S(), new S()))", false},
      {"byName()", false},
      {"new TreeSet<>(Arrays.asList(new Other(), new Other()))", false},
      {"Collections.max(Arrays.asList(new S(), new S()))", true},
      {"new TreeSet<>(Other.KNOWN)", true},
      {"new TreeSet<>(Other.NAMES)", false},
      {"((Comparable<S>) new S()).compareTo(null)", true},
      {"((Other) new Heir()).rank()", true}};
  for (const auto& [value, runs_edit] : initializers) {
    versions(R"(import java.util.*;
      class Other implements Comparable<Other> {
        static List<Object> KNOWN = new ArrayList<>(), NAMES = new ArrayList<>();
        static void learn() { KNOWN.add(new S()); NAMES.add("a"); }
        public int compareTo(Other o) { return 1; }
        int rank() { return 0; }
      }
      class Heir extends Other { int rank() { return new S().compareTo(null); } }
      public class S implements Comparable<S> {
        static final Object ALL = )" +
                 value + R"(;
        private static Object byName() { Map<String, S> m = new HashMap<>(); m.put("a", new S()); return m; }
        public static int digits(int n) { int all = 0; for (; n > 0; n /= 10) all++; return all; }
        public int compareTo(S other) { return 77; }
      })",
             "s/77/0/");
    const ToolRun found = run("heapsum equiv old new --replay off -j 1 --max-work 200000");
    EXPECT_TRUE(says(found, "\nS.compareTo ")) << found.out << found.err;
    EXPECT_EQ(says(found, "\nS.digits "), runs_edit) << value << found.out;
  }
}

TEST_F(FinalHeaps, ObjectsBeyondTheLimitOfAWalkAreAReason) {
  versions(R"(public class S {
      public static class Node { public int value; public Node next; }
      public static Node chain(byte n) {
        Node head = null;
        for (int i = 0; i < n * n / 9; i++) { Node c = new Node(); c.value = Math.min(n * n / 9 - i, 277); c.next = head; head = c; }
        return head;
      }
      public static String line(byte n) { String s = ""; for (int i = 0; i < n; i++) s += "...." + Math.min(i * 5, 277); return s; }
      public static String same(byte n) { String s = ""; for (int i = 0; i < n; i++) s += "...." + Math.min(i, 277); return s; }
    })",
           "s/277/278/");
  const ToolRun found = run(
      "heapsum equiv old new -j 1 --max-work 500000 --accept k,unwind,arrays,calls --format json");
  EXPECT_EQ(found.exit_code, 5);
  const auto methods = nlohmann::json::parse(found.out)["methods"];
  ASSERT_EQ(methods.size(), 3U);
  for (const auto& m : methods) {
    const bool is_same = m["entry"] == "S.same";
    const std::string reason =
        std::string("calls left objects that are too large to compare in full") +
        (is_same ? "" : ", and the rest may differ");
    EXPECT_EQ(std::count(m["reasons"].begin(), m["reasons"].end(), reason), 1) << m;
    EXPECT_EQ(m["verdict"] == "inconclusive", !is_same) << m;
  }
}

TEST_F(FinalHeaps, ATestSaysThatItAssertsOnlyThePrefixOfALargeResult) {
  versions(R"(public class S {
      public S next;
      public static S chain() { S head = null; for (int i = 0; i < 400; i++) { S s = new S(); s.next = head; head = s; } return head; }
    })",
           "s/s.next = head;//");
  expect_caught("", {"chain"});
  EXPECT_NE(tests().find("too large to assert in full"), std::string::npos) << tests();
}

TEST_F(FinalHeaps, ALongArrayIsComparedToItsEnd) {
  versions(R"(public class S {
      public static int[] same(byte n) { int[] a = new int[n > 0 ? 110000 : 0]; for (int i = 0; i < n; i++) a[i] = 1; return a; }
      public static String[] sameNames(byte n) { String[] a = new String[n > 0 ? 110000 : 0]; for (int i = 0; i < n; i++) a[i] = "1"; return a; }
      public static long[] last(byte n) { long[] a = new long[n > 99 ? 110000 : 1]; for (int i = 0; i < n; i++) a[a.length - 1] = i / 77; return a; }
    })",
           "s/a.i. =/a[n - 1 - i] =/; s/77/128/");
  const ToolRun found = run(
      "heapsum equiv old new -j 1 --max-work 300000 --accept k,unwind,arrays,calls --format json");
  const auto methods = nlohmann::json::parse(found.out)["methods"];
  ASSERT_EQ(methods.size(), 3U);
  for (const auto& m : methods)
    EXPECT_EQ(m["verdict"] == "equivalent within bounds", m["entry"] != "S.last") << m;
}

TEST_F(FinalHeaps, ATestKeepsTheStringOfWhatItCannotReadToTheEnd) {
  for (const char* reader : {"public List<Cell> cells() { return cells; }",
                             "public Deque<Cell> getAll() { return new ArrayDeque<>(cells); }"}) {
    versions(std::string(R"(import java.util.*;
      public class S {
        public static final class Cell {
          public int row, column, value; public boolean isFixed;
          @Override public String toString() { return "" + value; }
        }
        private final Cell[] all = new Cell[30];
        private final List<Cell> cells = new ArrayList<>();
        public S() { for (int i = 0; i < 30; i++) cells.add(all[i] = new Cell()); }
        public void finish() { all[29].value = 9; }
        )") + reader +
                 "}",
             "s/value = 9/value = 8/");
    expect_caught("--entry finish", {"finish"});
  }
}

TEST_F(FinalHeaps, NoTestDependsOnTheOrderOfAnImmutableSetOrMap) {
  versions(R"(import java.util.*;
    public class S {
      private static final List<String> KEPT = new ArrayList<>(Set.of("a", "b", "c"));
      public static Set<String> keys() { return Map.of("foot", 1, "inch", 2).keySet(); }
      public static List<String> sides() { return new ArrayList<>(Set.of("left", "right")); }
      public static String middle() { return KEPT.get(1); }
      public static int first() { return Set.of(1, 2).iterator().next() == 1 ? 10 : 20; }
    })",
           "");
  ASSERT_TRUE(ends(run("bounded testgen old/S.java"), 0, " passed"));
  EXPECT_NE(tests().find("[foot, inch]"), std::string::npos) << tests();
  // Each of these strings or numbers would fix an order.
  for (const char* fixed :
       {"keys().toString", "[left", "[right", "(\"a\"", "(\"b\"", "(\"c\"", "(10,", "(20,"})
    EXPECT_EQ(tests().find(fixed), std::string::npos) << fixed << tests();
  EXPECT_TRUE(ends(run("bounded testgen old/S.java --cover paths --entry first -o paths"), 0,
                   "a path depends on the order of Set.of or Map.of"));
}

TEST_F(FinalHeaps, AnAliasedInputGetsATestOnlyIfItsFinalHeapDiffers) {
  versions(R"(public class S {
      public int value;
      public static void mark(S a, S b) { a.value = 1; b.value = 1; }
      public static void swap(S a, S b) { int kept = a.value; a.value = b.value; b.value = kept; }
    })",
           "s/int kept.*kept;/a.value ^= b.value; b.value ^= a.value; a.value ^= b.value;/");
  expect_caught("--cover paths", {"swap"});
  EXPECT_EQ(run("grep -c 'S.mark(' heapsum-tests/STest.java").out, "1\n") << tests();
}

TEST_F(FinalHeaps, TestsByCallsFollowFieldsGettersAndIteratorsWithoutAJvm) {
  versions(R"(import java.util.*;
    public class S implements Iterable<Integer> {
      public static final class Link {
        public int value; public Link next; private Link back;
        public Link getBack() { return back; }
      }
      private Link top;
      public static Link pair(int n) { Link a = new Link(), b = new Link(); a.next = b; b.value = n + 1; return a; }
      public static Link ring() { Link a = new Link(), b = new Link(); a.next = b; b.back = a; return a; }
      public void push(int n) { Link c = new Link(); c.value = n + 1; c.next = top; top = c; }
      public Iterator<Integer> iterator() { return new Iterator<Integer>() {
        private Link at = top;
        public boolean hasNext() { return at != null; }
        public Integer next() { int n = at.value; at = at.next; return n; }
      }; }
    })",
           "s/n + 1/n/; s/b.back = a/b.back = b/");
  ASSERT_EQ(run("bounded testgen old/S.java --no-run").exit_code, 0);
  EXPECT_TRUE(ends(run("junit old STest"), 0, "OK")) << tests();
  const ToolRun judged = run("junit new STest");
  for (const std::string method : {"pair", "ring", "push"})
    EXPECT_TRUE(ends(judged, 1, ") " + method + "_returns")) << tests();
}

TEST_F(FinalHeaps, NoTestAssertsTheStateOfAnEnumConstantThatOtherTestsChange) {
  folder_.write("old/Mode.java",
                "public enum Mode { ON; private boolean shut; public void close() { shut = true; } "
                "boolean isShut() { return shut; } }");
  folder_.write("old/Dial.java", R"(public enum Dial {
      ONE { private int n; public void turn() { n++; } int at() { return n; } };
      public abstract void turn(); abstract int at(); })");
  folder_.write("old/Hand.java",
                "public class Hand { public static void on(Dial d) { d.turn(); } }");
  folder_.write("old/S.java", R"(public class S {
      public static String named() { return Mode.ON.isShut() ? "shut" : "open"; }
      public static boolean passed(Mode m) { return m.isShut(); }
      public static int inBody() { return Dial.values()[0].at(); }
    })");
  ASSERT_EQ(run("bounded testgen old").exit_code, 0);
  EXPECT_TRUE(ends(run("junit old 'ModeTest HandTest STest'"), 0, "OK")) << tests();
}

TEST_F(FinalHeaps, EquivWritesEachTestOnceAndLeavesATestOfAnotherNameAlone) {
  const std::string source = R"(public class S {
      public static int f(int a) { return a + 1; }
      public static int g(int a) { return a / 0; }
    })";
  const std::string own = "class STest {}";
  folder_.write("heapsum-tests/STest.java", own);
  versions(source, "s/[01]/2/");
  ASSERT_EQ(run("bounded equiv old new --replay off --tests heapsum-tests").exit_code, 10);
  EXPECT_EQ(run("ls heapsum-tests").out, "SEquivDefectTest.java\nSEquivTest.java\nSTest.java\n");
  EXPECT_EQ(run("cat heapsum-tests/STest.java").out, own);
  EXPECT_TRUE(
      ends(run("junit new 'SEquivTest SEquivDefectTest'"), 1, "Tests run: 2,  Failures: 2"));
}

TEST_F(FinalHeaps, TestsUseNoMemberOfTheJdkThatJava8Lacks) {
  versions(R"(import java.util.*;
    public class S {
      public static String a(IndexOutOfBoundsException e) { return e.getMessage() != null && e.getMessage().length() > 20 ? "a  b" : ""; }
      public static int b(IntSummaryStatistics s) { return s.getCount() > 0 ? 1 : 0; }
      public static int c(NoSuchElementException e) { return e.getCause() != null ? 1 : 0; }
    })",
           "");
  ASSERT_EQ(run("heapsum testgen old/S.java -j 1 --max-work 400000").exit_code, 0);
  EXPECT_TRUE(ends(run("junit old STest"), 0, "OK"));
}

TEST_F(FinalHeaps, ARunForOneMethodKeepsACopyOfTheTestsOfOthers) {
  folder_.write("S.java",
                "class S { static int one() { return 1; } static int two() { return 2; } }");
  folder_.write("s.javalite", "(((class S () ((int one [int a] 1) (int two [int a] 2)))) (S one))");
  for (const std::string program : {"S.java", "s.javalite"}) {
    const std::string testgen = "bounded testgen --no-run -o out " + program;
    ASSERT_EQ(run("rm -rf out; " + testgen).exit_code, 0);
    EXPECT_TRUE(
        ends(run(testgen + " --entry S.one"), 0, "has tests of two, and this run has none"));
    EXPECT_EQ(run(testgen + " --entry S.one").err, "");
    EXPECT_EQ(run("grep two_returns out/*.old").exit_code, 0);
  }
}

TEST_F(FinalHeaps, AnUnusedArgumentGetsNoObjectWithOtherTypeArguments) {
  const ScratchFolder sinks;
  const std::string source = sinks.write("K.java", R"(public class K {
    public interface Sink<E> { int take(); }
    public static class Words implements Sink<String> { public int take() { return 1; } }
    public static int sign(Sink<Integer> unused, int n) { return n > 0 ? 1 : 0; } })");
  for (const char* sets : {"listed", "deferred"}) {
    const ToolRun made = heapsum({"testgen", source, "--entry", "K.sign", "--cover", "paths",
                                  "--sets", sets, "-o", sinks.path(sets)});
    EXPECT_TRUE(says(made, "KTest.java: 2 tests") && !says(made, "left out:"))
        << made.out << made.err;
  }
}

TEST_F(FinalHeaps, AnEntryNamesANestedClassAsTheSourceDoes) {
  folder_.write(
      "p/S.java",
      "package p; class S { static class Link { static class End { int f() { return 1; } } } }");
  for (const std::string of : {"End", "Link.End", "p.S.Link.End"})
    EXPECT_TRUE(ends(run("heapsum run p/S.java -q --entry " + of + ".f"), 0, "1 complete path"));
  EXPECT_TRUE(ends(run("heapsum check p/S.java --replay off --entry S.Link.End.f"), 0, "safe"));
}

TEST_F(FinalHeaps, AnInterruptKeepsTheTestsOfAPoolThatTakesLongToRun) {
  std::string source = R"(public class S {
    private static int slow(int n) { return n + java.math.BigInteger.valueOf(3).pow(200_000).signum(); })";
  for (int n = 100; n < 300; ++n)
    source += "public static int m" + std::to_string(n) + "() { return slow(1); }\n";
  folder_.write("S.java", source + "}");
  EXPECT_TRUE(ends(
      run(": > err; set -m; heapsum testgen S.java -j 1 --timeout 0 --progress always 2> err & "
          "await 'calls of .*m2' err; kill -INT $!; wait $!"),
      130, "STest.java"));
  EXPECT_NE(tests().find("assertEquals(2, S.m100());"), std::string::npos);
}

}  // namespace
}  // namespace heapsum::testing::final_heaps_test
