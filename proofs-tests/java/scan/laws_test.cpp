// SPDX-License-Identifier: Apache-2.0
// The laws as oracles of scan, their proofs by check, and the order of findings.
#include <set>
#include <string>

#include <nlohmann/json.hpp>

#include "../../cli/reading/folder.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::laws_test {
namespace {

using Names = std::set<std::string>;

/// Each class breaks one law if WRONG is true, and keeps all otherwise.
constexpr const char* kValues = R"(import java.util.*;
public class S {
  static final boolean WRONG = true;
  public static final class Angle {
    private final int turns;
    public Angle(int turns) { this.turns = turns; }
    public boolean equals(Object o) { return o instanceof Angle && (((Angle) o).turns & 3) == (turns & 3); }
    public int hashCode() { return WRONG ? turns : turns & 3; }
  }
  public static final class Mask {
    private final int bits;
    public Mask(int bits) { this.bits = bits; }
    public boolean equals(Object o) { return o instanceof Mask && (((Mask) o).bits & (WRONG ? bits : -1)) == bits; }
    public int hashCode() { return 0; }
  }
  public static final class Rank implements Comparable<Rank> {
    public static final Comparator<Rank> DOWN = (a, b) -> a.n < b.n ? 1 : WRONG || a.n > b.n ? -1 : 0;
    private final int n;
    public Rank(int n) { this.n = n; }
    public int compareTo(Rank o) { return WRONG ? n - o.n : Integer.compare(n, o.n); }
  }
  public static final class Point {
    public int x, y;
    public Point(int x, int y) { this.x = x; this.y = y; }
    public void add(Point o) { x += o.x; y += o.y; }
    public void mirror(Point to) { int old = x; to.x = y; to.y = WRONG ? x : old; }
    public void pay(Point to) { x--; to.x++; }
  }
  public static final class Segment {
    public final Point from, to;
    public Segment(int a, int b) { from = new Point(a, 0); to = new Point(b, 0); }
    public void extend(Point by) { to.x += by.x; }
    public void move(Point by) { int dx = by.x; from.x += dx; to.x += WRONG ? by.x : dx; }
  }
})";

constexpr const char* kContainers = R"(import java.util.*;
public class S {
  static final boolean WRONG = true;
  public static final class Row {
    private final int[] cells;
    public Row() { cells = new int[4]; }
    public Row(Row other) { cells = WRONG ? other.cells : other.cells.clone(); }
    public void set(int at, int to) { cells[at & 3] = to; }
    public int get(int at) { return cells[at & 3]; }
    public boolean equals(Object o) { return o instanceof Row && Arrays.equals(cells, ((Row) o).cells); }
    public int hashCode() { return WRONG ? cells.hashCode() : Arrays.hashCode(cells); }
  }
  public static final class Table extends AbstractMap<Integer, Integer> {
    private final Map<Integer, Integer> all = new TreeMap<>();
    private int count;
    public Integer put(Integer k, Integer v) { if (!all.containsKey(k)) count++; return all.put(k, v); }
    public int size() { return WRONG ? count : all.size(); }
    public Set<Entry<Integer, Integer>> entrySet() { return all.entrySet(); }
  }
  public static final class Chain extends ArrayList<Integer> {
    public int size() { return super.size(); }
    public ListIterator<Integer> listIterator() { return WRONG ? new ArrayList<>(this).listIterator() : super.listIterator(); }
  }
})";

class JavaLaws : public ::testing::Test {
 protected:
  void SetUp() override { HS_NEEDS_JUNIT(); }

  ToolRun run(const std::string& words) const {
    return folder_.run("heapsum " + words + " -j 1 --max-work 8000000");
  }
  void correct() const {
    ASSERT_EQ(folder_.run("sed -i 's/WRONG = true/WRONG = false/' S.java").exit_code, 0);
  }
  ToolRun junit() const {
    return folder_.run(
        "export CLASSPATH=classes:/usr/share/java/junit4.jar; javac -d classes S.java "
        "out/*LawTest.java && java org.junit.runner.JUnitCore $(basename -s .java "
        "out/*LawTest.java)");
  }
  Names broken(const std::string& flags) const {
    const auto found = nlohmann::json::parse(
        run("scan S.java --show law --fail-on law --format json " + flags).out);
    Names all;
    for (const auto& one : found["findings"])
      all.insert(one["entry"].get<std::string>() + " " + one["law"].get<std::string>());
    return all;
  }

  InputFolder folder_;
};

TEST_F(JavaLaws, EachPassFindsWrongValuesAndTheirTestsPassAfterTheFix) {
  folder_.write("S.java", kValues);
  for (const std::string pass : {"symbolic", "concrete -o out"})
    EXPECT_EQ(broken("--search " + pass),
              Names({"S$Angle.hashCode hash", "S$Mask.equals symmetry", "S$Rank.compareTo order",
                     "S$Rank.DOWN order", "S$Point.mirror alias", "S$Segment.move alias"}))
        << pass;
  EXPECT_TRUE(ends(junit(), 1, "Tests run: 7,  Failures: 7"));  // n - o.n breaks both clauses
  correct();
  EXPECT_TRUE(ends(junit(), 0, "OK (7 tests)"));
  EXPECT_EQ(broken(""), Names());
}

TEST_F(JavaLaws, CopiesMapsListIteratorsAndIdentityHashesAreTested) {
  folder_.write("S.java", kContainers);
  EXPECT_EQ(broken("-o out"), Names({"S$Row.<init> copy", "S$Row.hashCode hash",
                                     "S$Table.size collection", "S$Chain.size collection"}));
  // The wrong size of Table has a finding, and so a test, for each view that shows it.
  const std::string tests = folder_.run("cat out/* | grep -c 'Test$' | tr -d '\\n'").out;
  EXPECT_GE(std::stoi(tests), 4);
  EXPECT_TRUE(ends(junit(), 1, "Tests run: " + tests + ",  Failures: " + tests));
  correct();
  EXPECT_TRUE(ends(junit(), 0, "OK (" + tests + " tests)"));
  EXPECT_EQ(broken(""), Names());
}

TEST_F(JavaLaws, LongValuesAreShownWhereTheyDiffer) {
  folder_.write("S.java", R"(public class S {
    public final int[] cells;
    public S() { cells = new int[50]; }
    public S(S other) { cells = other.cells; }
    public void mark() { cells[49] = 7; }
  })");
  EXPECT_TRUE(ends(run("scan S.java --show law --fail-on law --search concrete"), 10, "0, 7]"));
}

TEST_F(JavaLaws, ChanceANaNAndARefusalBreakNone) {
  folder_.write("S.java", R"(public class S {
    public static final class Noisy {
      public int x;
      public void add(Noisy o) { x += o.x + 1; }
      public void shake(Noisy to) { to.x = x + (int) (3 * Math.random()); }
      public void take(Noisy o) { if (o == this) throw new IllegalArgumentException(); x = 0; x += o.x; }
    }
    public static final class Ratio {
      private double r;
      public void add(Ratio o) { r += o.r + 1; }
      public void divide(Ratio o) { r /= o.r; }
      public boolean equals(Object o) { return o instanceof Ratio && ((Ratio) o).r == r; }
      public int hashCode() { return 0; }
    }
  })");
  EXPECT_EQ(broken(""), Names());
}

TEST_F(JavaLaws, ABrokenLawIsListedButFailsOnlyOnRequestAndUntilItIsKnown) {
  folder_.write("S.java", kValues);
  EXPECT_TRUE(
      ends(run("scan S.java --include Angle"), 0, "S.java:8: broken law: equal objects of Angle"));
  EXPECT_TRUE(
      ends(run("scan S.java --include Angle --fail-on all --format sarif"), 10, "hash-law"));
  ASSERT_EQ(run("scan S.java --include Angle --write-baseline known").exit_code, 0);
  EXPECT_TRUE(ends(run("scan S.java --include Angle --fail-on law --baseline known"), 0,
                   "1 in the baseline"));
  EXPECT_TRUE(ends(run("check S.java --class Angle --property laws --baseline known"), 0,
                   "in the baseline"));
}

TEST_F(JavaLaws, ABaselineOfOneClauseDoesNotHideTheOther) {
  folder_.write("S.java", R"(public final class S implements Comparable<S> {
    static final boolean WRONG = true;
    private final int n;
    public S(int n) { this.n = n; }
    public int compareTo(S o) {
      return WRONG ? (n < o.n ? -1 : 1) : Math.abs((long) n - o.n) < 2 ? 0 : Integer.compare(n, o.n);
    }
  })");
  // Version 0.4 wrote this for the whole law.
  folder_.write("old", R"({"findings": {"2d8c16ccf10f680f": ""}, "heapsum_baseline": 1})");
  const Names commands{"scan S.java --show law --fail-on law", "check S.java --property laws"};
  ASSERT_EQ(run("check S.java --property laws --write-baseline known").exit_code, 0);
  for (const std::string& command : commands)
    for (const char* file : {"known", "old"})
      EXPECT_TRUE(ends(run(command + " --baseline " + file), 0, "in the baseline")) << file;
  correct();
  for (const std::string& command : commands)
    EXPECT_TRUE(ends(run(command + " --baseline known"), 10, "S.compareTo is transitive"));
}

TEST_F(JavaLaws, CheckRefutesTheWrongVersionAndProvesTheRightOne) {
  folder_.write("S.java", std::string("package p; ") + kValues);
  const ToolRun wrong = run("check S.java --property laws --format json");
  EXPECT_EQ(wrong.exit_code, 10) << wrong.err;
  EXPECT_EQ(nlohmann::json::parse(wrong.out)["defects"].size(), 7U);
  correct();
  // The state of a lambda in a static field is not analysed.
  EXPECT_TRUE(
      ends(run("check S.java --property laws --exclude DOWN"), 0, "13 properties: 13 pass"));
}

TEST_F(JavaLaws, CheckKnowsSubclassesAndNeverCallsAnUndecidedLawSafe) {
  folder_.write("S.java", R"(public class S {
    public int x;
    public boolean equals(Object o) { return o instanceof S && ((S) o).x == x; }
    public int hashCode() { return x; }
  }
  class Tinted extends S { public boolean equals(Object o) { return o instanceof Tinted && super.equals(o); } }
  class Opaque { private int n; void add(Opaque o) { n += o.n; } }
  final class Cached {
    private final int n;
    private int hash;
    Cached(int n) { this.n = n; }
    public boolean equals(Object o) { return o instanceof Cached && ((Cached) o).n == n; }
    public int hashCode() { return hash != 0 ? hash : (hash = n + 1); }
  }
  class Plain { int f() { return 1; } })");
  EXPECT_TRUE(ends(run("check S.java --property laws --class S"), 10, "S.equals is symmetric"));
  EXPECT_TRUE(ends(run("check S.java --property laws --class Opaque"), 5, "cannot be stated"));
  EXPECT_TRUE(ends(run("check S.java --property laws --class Plain"), 5, "no law"));
  EXPECT_TRUE(ends(run("check S.java --property laws --class Cached"), 5, "has a cache"));
  EXPECT_EQ(run("check S.java --property laws,null").exit_code, 1);
}

TEST_F(JavaLaws, ACrashOnOrdinaryValuesComesFirstAndTheOthersAreMarked) {
  folder_.write("S.java", R"(public class S {
    public static int share(int n) { return 7 / n; }
    public static int third(int[] a) { return a.length == 0 ? 0 : a[2]; }
    public static int last(int[] a, int n) { return n > 4 ? a[a.length] : 0; }
  })");
  const ToolRun found = run("scan S.java --report json=all");
  EXPECT_TRUE(found.out.starts_with("S.java:4: bug")) << found.out;
  const auto all = nlohmann::json::parse(folder_.run("cat all").out)["findings"];
  ASSERT_EQ(all.size(), 3U);
  for (const auto& one : all) EXPECT_EQ(one["particular_values"], one["entry"] != "S.last") << one;
}

}  // namespace
}  // namespace heapsum::testing::laws_test
