// SPDX-License-Identifier: Apache-2.0
// equiv shows a change as calls, the tests of testgen notice changes and nothing else, and scan's drivers reach further.
#include <regex>
#include <string>

#include "../../cli/reading/folder.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::changes_test {
namespace {

class Changes : public ::testing::Test {
 protected:
  void SetUp() override { HS_NEEDS_JUNIT(); }

  /// `commit` commits the working directory as a repository.
  ToolRun run(const std::string& line) const {
    return folder_.run(R"(unset HEAPSUM_SECOND_OPINION
bounded() { heapsum "$@" -j 1 --max-work 2000000; }
commit() { git init -q && git add -A && git -c user.name=n -c user.email=n@example.org commit -qm state; }
export CLASSPATH=classes:/usr/share/java/junit4.jar
junit() { javac -d classes $1/*.java heapsum-tests/*.java && shift && java org.junit.runner.JUnitCore "$@"; }
)" + line);
  }
  /// Writes old/S.java, and new/S.java with the edit of a sed script.
  void versions(const std::string& source, const std::string& edit) const {
    folder_.write("old/S.java", source);
    ASSERT_EQ(run("mkdir -p new && sed '" + edit + "' old/S.java > new/S.java").exit_code, 0);
  }
  std::string tests() const { return run("cat heapsum-tests/*Test.java").out; }

  InputFolder folder_;
};

std::ptrdiff_t occurrences(const std::string& text, const std::string& pattern) {
  const std::regex wanted(pattern);
  return std::distance(std::sregex_iterator(text.begin(), text.end(), wanted), {});
}

constexpr const char* kFee = "public class Fee { public static int of(int x) { return x + 1; } }";

TEST_F(Changes, ASourceThatGitDoesNotWatchIsAChangeUnlessItIsIgnoredOrAGeneratedTest) {
  folder_.write("pom.xml", "<project/>");
  folder_.write(".gitignore", "out\n");
  folder_.write("src/main/java/Fee.java", kFee);
  ASSERT_EQ(run("commit").exit_code, 0);
  folder_.write("out/Fee.java", kFee);
  folder_.write("heapsum-tests/FeeTest.java", "// Made by heapsum testgen for Fee.\n");
  EXPECT_TRUE(ends(run("bounded equiv --git HEAD ."), 0, "equivalent"));
  const std::string later = "src/main/java11/Fee.java";
  folder_.write(later, kFee);
  EXPECT_TRUE(ends(run("bounded equiv --git HEAD ."), 2, later + ": error: has changed"));
  EXPECT_TRUE(ends(run("commit; git update-index --assume-unchanged " + later + "; echo >> " +
                       later + "; bounded equiv --git HEAD ."),
                   2, later + ": error: has changed"));
}

TEST_F(Changes, TheUsersVariablesNameTheRepository) {
  folder_.write("tree/src/Fee.java", kFee);
  // The repository around the tree has the new version already.
  ASSERT_EQ(run("(cd tree; export GIT_DIR=../store GIT_WORK_TREE=.; commit; git config --unset "
                "core.worktree); sed -i s/1/2/ tree/src/Fee.java; echo store > .gitignore; commit")
                .exit_code,
            0);
  for (const std::string more : {"GIT_WORK_TREE=.", "GIT_TRACE=1"})
    EXPECT_TRUE(ends(run("cd tree; export GIT_DIR=../store " + more +
                         "; bounded equiv --git HEAD src --replay off"),
                     10, "different"));
}

TEST_F(Changes, ADifferenceIsShownByItsShortestCallsAndHasATest) {
  const std::string shelf = (root() / "examples/shelf").string();
  const ToolRun found = run("bounded equiv " + shelf + "/old " + shelf + "/new --tests out");
  EXPECT_TRUE(ends(found, 10, "calls   Shelf shelf = new Shelf();\n"));
  EXPECT_TRUE(ends(found, 10, "old     returns 3\n  new     returns -1\n"));
  EXPECT_LE(occurrences(found.out, R"(shelf\.put\()"), 4) << found.out;
  EXPECT_FALSE(says(found, "this.count")) << found.out;
  EXPECT_TRUE(ends(found, 10, "passes on the old version and fails on the new"));
  EXPECT_EQ(run("ls out").out, "ShelfEquivTest.java\n");
}

TEST_F(Changes, ManyCallsAConstantOfTheJdkAndAReturnedIteratorShowDifferences) {
  versions(R"(import java.time.temporal.*;
    public class S {
      private int count;
      public void add() { count++; }
      public int sheets() { int step = 1; for (int i = 0; i < count; i++) step += step; return step == 1 << 30 ? 77 : 0; }
      public static int hours(TemporalUnit unit) { return unit == IsoFields.QUARTER_YEARS ? 77 : 0; }
      public java.util.Iterator<Integer> all() { return new java.util.Iterator<Integer>() {
        private int at;
        public boolean hasNext() { return true; }
        public Integer next() { return at++ == 1 ? 77 : 0; }
      }; }
    })",
           "s/77/78/");
  const ToolRun found = run("heapsum equiv old new -j 1 --max-work 4000000");
  for (const char* calls : {"s.add(); s.sheets()\n", "IsoFields.QUARTER_YEARS)", "s.all();"})
    EXPECT_TRUE(ends(found, 10, calls));
}

TEST_F(Changes, ARareWrongValueOnKnownBranchesIsShownAsCalls) {
  versions(R"(public class S {
      private final int mask, shift;
      public S(int mask) { this.mask = mask; shift = Integer.numberOfTrailingZeros(mask); }
      public int of(int bits) { return (bits & mask) >> shift; }
    })",
           "s/>>/>>>/");
  EXPECT_TRUE(ends(run("bounded equiv old new"), 10, "calls   S s = new S("));
}

TEST_F(Changes, TheValuesOfACounterexampleWithFieldsLeadToCalls) {
  versions(R"(public class S {
      private int base = 3;
      public void rebase(int to) { base = to; }
      public int of(int n) { return Integer.signum(n * 7 ^ 864_199) * Integer.signum(n * 7 ^ 864_199) * base; }
    })",
           "s/ return Int.*base;/ return base;/");
  const ToolRun found = run("bounded equiv old new");
  EXPECT_TRUE(ends(found, 10, "s.of(123457)"));
}

TEST_F(Changes, AChangedObserverIsNotBlamedOnAnotherMethod) {
  versions(R"(public class S {
      private int n, hidden;
      public void set(int to) { n = to; hidden = 77; }
      public int get() { return n + 77; }
    })",
           "s/77/78/");
  const ToolRun found = run("bounded equiv old new");
  EXPECT_TRUE(ends(found, 10, "S.java:3: difference: this.hidden: 77 → 78"));
  EXPECT_EQ(occurrences(found.out, "on forged fields"), 1) << found.out;
  EXPECT_EQ(occurrences(found.out, R"(s\.get\(\))"), 1) << found.out;
}

TEST_F(Changes, OnlyAMethodThatPassesObjectsToTheJdkMayBeCalledBackThroughIt) {
  versions(R"(import java.util.*;
    public final class S implements Comparable<S> {
      private final int n;
      public S(int n) { this.n = n; }
      public int compareTo(S o) { return n < o.n ? -1 : 0; }
      public String text() { throw new IllegalStateException(java.text.MessageFormat.format("{0}" + n, n, "a")); }
      public void viaVarargs(S o) { Arrays.sort(new Object[] {this, o}); }
      public void viaAlias(S o) { Object[] all = {1, 2}; fill(all, o); Arrays.sort(all); }
      private void fill(Object[] all, S o) { all[0] = this; all[1] = o; }
    })",
           "s/n < o.n/n > o.n/");
  const ToolRun found = run("heapsum equiv old new -j 1 --max-work 300000 --replay off");
  for (const char* row : {"\nS.compareTo ", "\nS.viaVarargs ", "\nS.viaAlias "})
    EXPECT_TRUE(ends(found, 10, row));
  EXPECT_FALSE(says(found, "S.text")) << found.out;
}

TEST_F(Changes, NoTestAssertsAClockChanceOrTheMachine) {
  folder_.write("S.java", R"(public class S {
    private final long start = System.currentTimeMillis(), begin = System.nanoTime();
    public long elapsed() { return System.currentTimeMillis() - start; }
    public long seconds() { return (System.nanoTime() - begin) / 1_000_000_000; }
    public static String home() { return System.getProperty("user.home") + "/.shop"; }
    public static boolean isLinux() { return System.getProperty("os.name").equals("Linux"); }
    public static String editor() { return System.getenv("EDITOR"); }
    public static String line() { return String.format("a%n"); }
    public static int workers() { return Runtime.getRuntime().availableProcessors(); }
    public static boolean isRare() { return Math.random() < 0.0001; }
    public static boolean isLast() { return new java.util.Random().nextInt(10000) == 9999; }
    public static int seeded() { return new java.util.Random(7).nextInt(1) + 7; }
  })");
  ASSERT_EQ(run("bounded testgen S.java").exit_code, 0);
  EXPECT_EQ(run("grep -hE 'assert(Equals|True|False|Null)' heapsum-tests/*Test.java").out,
            "    assertEquals(7, S.seeded());\n");
}

TEST_F(Changes, TheTestsOfAProjectPassTogetherInOneJvm) {
  folder_.write("src/Labels.java", R"(public class Labels {
    public static String weight() { return Units.weight(); }
    public static int width() { return Style.ONLY.width; }
    public static int seven() { return 7; }
  })");
  folder_.write("src/Units.java", R"(public class Units {
    private static String weight = "kg";
    public static void usePounds() { weight = "lb"; }
    static String weight() { return weight; }
  })");
  folder_.write("src/Style.java", R"(public class Style {
    public static final Style ONLY = new Style();
    int width = 80;
    private Style() {}
    public void widen() { width++; }
  })");
  ASSERT_EQ(run("bounded testgen src").exit_code, 0);
  EXPECT_TRUE(ends(run("junit src UnitsTest StyleTest LabelsTest"), 0, "OK"));
  EXPECT_EQ(occurrences(tests(), R"(assertEquals\(7, Labels)"), 1);
}

TEST_F(Changes, ATestAsksForTheEvictedKey) {
  versions(R"(import java.util.*;
    public class S {
      private final List<Integer> files = new ArrayList<>();
      public void open(int file) {
        files.remove(Integer.valueOf(file));
        files.add(file);
        if (files.size() > 3) files.remove(0);
      }
      public boolean has(int file) { return files.contains(file); }
    })",
           "s/remove(0)/remove(2)/");
  ASSERT_EQ(run("bounded testgen old/S.java").exit_code, 0);
  EXPECT_TRUE(ends(run("junit new STest"), 1, ") open_returns"));
}

TEST_F(Changes, ATestDrainsAQueue) {
  versions(R"(public class S {
      private int[] all = new int[2];
      private int first, count;
      public void offer(int n) {
        if (count == all.length) { int[] more = new int[2 * count]; System.arraycopy(all, 0, more, 0, count); all = more; }
        all[count++] = n;
      }
      public Integer poll() { return first == count ? null : all[first++]; }
    })",
           "s/more, 0, count/more, 0, count - 1/");
  ASSERT_EQ(run("bounded testgen old/S.java").exit_code, 0);
  EXPECT_TRUE(ends(run("junit new STest"), 1, ") offer_returns"));
}

TEST_F(Changes, ATestHasValuesOnWhichItsBranchMatters) {
  // The least values that take the first branch make both products equal.
  versions(R"(public class S {
      public static int price(boolean isMember, int a, int b) { return isMember ? (a & 1) * (b & 1) * (a & 4) : 0; }
    })",
           "s/isMember ?/false ?/");
  ASSERT_EQ(run("bounded testgen old/S.java").exit_code, 0);
  EXPECT_TRUE(ends(run("junit new STest"), 1, ") price_returns")) << tests();
}

TEST_F(Changes, ATestNoticesEachWriteThatIsDropped) {
  // The least values leave each field as it is, and no branch tells them from others.
  const std::string source = R"(public class S {
      private int count; private long total; private String last;
      public void add(int n, long amount, String name) { count += n & 6; total += amount & 12; last = name; }
      public int count() { return count; }
      public long total() { return total; }
      public String last() { return last; }
    })";
  versions(source, "");
  ASSERT_EQ(run("bounded testgen old/S.java").exit_code, 0);
  for (const std::string write : {"count += n & 6;", "total += amount & 12;", "last = name;"}) {
    versions(source, "s/" + write + "//");
    EXPECT_TRUE(ends(run("junit new STest"), 1, "but was:")) << write << tests();
  }
}

TEST_F(Changes, TestsHaveTypeArgumentsUnlessJavacRefusesThemAndNoNeedlessCast) {
  folder_.write("src/S.java", R"(import java.util.*;
    public class S<T> {
      private final List<T> all = new ArrayList<>();
      public int put(T item) { all.add(item); return all.size(); }
      public int drop(T item) { return all.remove(item) ? 1 : 0; }
      public int drop(boolean every) { return every ? all.size() : 0; }
      public static int count(List<String> words) { return words.isEmpty() ? -1 : words.size(); }
      public static S<String> ofWords() { S<String> s = new S<>(); s.put("a"); return s; }
      public static int sizeOf(S<String> s) { return s.all.size(); }
    })");
  const ToolRun made = run("bounded testgen src/S.java");
  ASSERT_EQ(made.exit_code, 0) << made.err;
  EXPECT_FALSE(says(made, "javac refuses")) << made.out;
  const std::string all = tests();
  EXPECT_GE(occurrences(all, R"(S<Integer> s = new S<>\(\);)"), 1) << all;
  EXPECT_GE(occurrences(all, R"(List<String> list = new java.util.ArrayList<>\(\);)"), 1) << all;
  EXPECT_GE(occurrences(all, R"(S\.sizeOf\(s)"), 1) << all;
  EXPECT_EQ(occurrences(all, R"(drop\(\((Object|Integer)\) Integer)"), 0) << all;
  EXPECT_TRUE(ends(run("junit src STest"), 0, "OK"));
}

TEST_F(Changes, ACastOfAnArrayFromToArrayIsABugAlsoInAGenericClass) {
  folder_.write("S.java", R"(public class S<T> {
    private final java.util.List<String> names = new java.util.ArrayList<>();
    public String[] names() { return (String[]) names.toArray(); }
    public int length(T item) { return ((String) item).length(); }
  })");
  const ToolRun found = run("bounded scan S.java --search concrete");
  for (const char* words : {"S.java:3: bug", "\n1 bug\n"}) EXPECT_TRUE(ends(found, 10, words));
}

TEST_F(Changes, AHandlerGetsATestNamesTellCasesAndNullGetsOneTest) {
  folder_.write("S.java", R"(public class S {
    public static int share(int n) { try { return 1 / (n - 40_507); } catch (ArithmeticException e) { return -77; } }
    public static int sum(String a, String b) {
      int n = a.length();
      return n + b.length();
    }
  })");
  ASSERT_EQ(run("bounded testgen S.java").exit_code, 0);
  const std::string all = tests();
  EXPECT_EQ(occurrences(all, R"(share_returnsMinus77\(\).*\n *assertEquals\(-77, S.share\(40507)"),
            1)
      << all;
  EXPECT_EQ(occurrences(all, "NullPointerException.class"), 1) << all;
}

TEST_F(Changes, AClassWithoutMethodsStandsForItsNestedClasses) {
  folder_.write("S.java", R"(public final class S {
    private S() {}
    public static final class Length { public int metres(int feet) { return feet < 0 ? 0 : feet * 3 / 10; } }
  })");
  EXPECT_TRUE(ends(run("bounded testgen S.java"), 0, "2 of 2 branches taken by a test\n"));
  EXPECT_GE(occurrences(tests(), R"(\.metres\()"), 2);
}

TEST_F(Changes, ScanPassesAnExitReadsAnEnumerationAndSizesABufferThatAHelperFills) {
  folder_.write("S.java", R"(public class S {
    private final int[] all = new int[2];
    private int count;
    public S() {}
    public S(String unit) { if (!unit.equals("kWh")) System.exit(2); }
    public void read(int n) { all[count++] = n; }
    public java.util.Enumeration<Integer> shares() { return new java.util.Enumeration<Integer>() {
      private int at;
      public boolean hasMoreElements() { return at <= count; }
      public Integer nextElement() { return all[at++]; }
    }; }
    public void writeTo(java.nio.ByteBuffer out) { write(count, out); }
    private static void write(long n, java.nio.ByteBuffer out) { out.putLong(n); }
  })");
  const ToolRun found = run("bounded scan S.java --search concrete");
  for (const char* words : {"S.java:6: bug", "S.java:10: bug", "\n2 bugs\n"})
    EXPECT_TRUE(ends(found, 10, words));
}

TEST_F(Changes, ABrokenAliasLawOfEveryMethodComesLastAndHasDistinctValues) {
  folder_.write("S.java", R"(public class S {
    public static final class Careless {
      public double x, y;
      public Careless() {}
      public Careless(double x, double y) { this.x = x; this.y = y; }
      public void turn(double c, double s, Careless to) { to.x = x * c - y * s; to.y = x * s + y * c; }
    }
    public static final class Point {
      public int x, y;
      public Point(int x, int y) { this.x = x; this.y = y; }
      public void add(Point o) { x += o.x; y += o.y; }
      public void mirror(Point to) { to.x = y; to.y = x; }
    }
  })");
  const ToolRun found = run("bounded scan S.java --show law --fail-on law --search concrete");
  EXPECT_TRUE(found.out.starts_with("S.java:12: broken law")) << found.out;
  EXPECT_TRUE(ends(found, 10, "S.java:6: broken law"));
  EXPECT_EQ(occurrences(found.out, R"([( -]0\.0[,)]|new S.Point\((\d+), \1\))"), 0) << found.out;
}

TEST_F(Changes, ABulkRemovalIsComparedWithThatOfAnArrayList) {
  versions(R"(import java.util.*;
    public class S extends AbstractSet<Integer> {
      private final List<Integer> all = new ArrayList<>();
      public boolean add(Integer n) { return !all.contains(n) && all.add(n); }
      public int size() { return all.size(); }
      public Iterator<Integer> iterator() { return all.iterator(); }
      public boolean retainAll(Collection<?> wanted) {
        int before = all.size();
        for (int i = 0; i < all.size(); i++) if (!wanted.contains(all.get(i))) all.remove(i);
        return all.size() != before;
      }
    })",
           "s/remove(i)/remove(i--)/");
  const std::string flags = "/S.java --show law --fail-on law --search concrete";
  EXPECT_TRUE(ends(run("bounded scan old" + flags), 10, "retainAll("));
  EXPECT_TRUE(ends(run("bounded scan new" + flags), 0, "Laws tested"));
}

}  // namespace
}  // namespace heapsum::testing::changes_test
