// SPDX-License-Identifier: Apache-2.0
// Each rule here has inputs that it decides, and close neighbours that it must leave alone.
#include <string>

#include <fmt/format.h>

#include "../../cli/reading/folder.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::narrow_rules_test {
namespace {

class NarrowRules : public ::testing::Test {
 protected:
  void SetUp() override { HS_NEEDS_JDK(); }

  /// Runs the command on the class T with these members, which is in the folder `d`.
  ToolRun run(const std::string& command, const std::string& members) {
    folder_.write("d/T.java",
                  "import java.time.*; import java.util.*; import java.util.function.*;\n"
                  "public class T {\n" +
                      members + "\n}\n");
    return folder_.run(
        fmt::format("heapsum {} d/T.java -j 1 --timeout 0 --max-work {}", command, work_));
  }
  ToolRun check(const std::string& members, const std::string& options = "") {
    return run("check --replay off " + options + " --accept=k,unwind,arrays --color never",
               members);
  }
  ToolRun scan(const std::string& members) { return run("scan --search concrete", members); }

  InputFolder folder_;
  int work_ = 3'000'000;
};

constexpr const char* kOwnMath =
    "public class Math { public static int abs(int x) { return 1 / x; } }";

TEST_F(NarrowRules, AClassBesideTheSourceHidesThatOfTheJdk) {
  folder_.write("d/Math.java", kOwnMath);
  const std::string members = "public static int f(int x) { return Math.abs(x); }";
  EXPECT_TRUE(ends(check(members), 10, "Math.java:1: error: division by zero"));
  ASSERT_EQ(folder_.run(jdk_tool("javac") + " d/*.java").exit_code, 0);
  EXPECT_TRUE(ends(check(members), 10, "Math.java:1: error: division by zero"));
}

TEST_F(NarrowRules, AClassBesideTheSourceIsLeftOutIfTheSourceDoesNotCompileWithIt) {
  folder_.write("d/Math.java", kOwnMath);
  const std::string warning = "does not compile with the sources beside it";
  EXPECT_TRUE(ends(check("public static int f(int x) { return Math.max(x, 1); }"), 0, warning));
  EXPECT_TRUE(ends(folder_.run("cd d && heapsum check T.java --replay off"), 0, warning));
}

TEST_F(NarrowRules, AClassOnTheGivenClassPathComesBeforeASourceBesideTheFile) {
  folder_.write("lib/Rate.java", "public class Rate { public static int of() { return 0; } }");
  folder_.write("d/Rate.java", "public class Rate { public static int of() { return 1; } }");
  folder_.write("none/readme", "");
  ASSERT_EQ(folder_.run(jdk_tool("javac") + " -d classes lib/Rate.java").exit_code, 0);
  const std::string members = "public static int f() { return 7 / Rate.of(); }";
  EXPECT_TRUE(ends(check(members, "-cp classes"), 10, "division by zero"));
  EXPECT_TRUE(ends(check(members, "-cp none"), 0, "safe"));
  folder_.write("d/Help.java", "public class Help { public static int seven() { return 7; } }");
  EXPECT_TRUE(
      ends(check("public static int f() { return Help.seven() / Rate.of(); }", "-cp classes"), 10,
           "division by zero"));
}

constexpr const char* kCell =
    "private static final class Cell { int key; Cell next; public String toString() { return \"\" "
    "+ "
    "next.key; } } private Cell top; public void push() { top = new Cell(); }";

TEST_F(NarrowRules, TheAuditIgnoresAPrivateClassWhoseObjectsStayInside) {
  EXPECT_TRUE(ends(check(std::string(kCell) + R"(
    private record Pair(int x, String s) {}
    public static List<String> names(int x) { return List.of(new Pair(x, "a")).stream().map(Pair::s).toList(); })"),
                   0, "safe"));
}

TEST_F(NarrowRules, TheAuditCountsAPrivateClassWhoseObjectsMayLeave) {
  for (const char* exit : {"public Object[] all() { return new Object[] {top}; }",
                           "protected void on(Object o) {} public void tell() { on(top); }",
                           "private List<Object> out; public void to(List<Object> o) { out = o; } "
                           "public void tell() { if (out != null) out.add(new Cell()); }"})
    EXPECT_TRUE(ends(check(std::string(kCell) + exit), 5, "it fails at T.java:3")) << exit;
  EXPECT_TRUE(ends(
      check(
          std::string(kCell) +
          R"(public void log() { java.util.logging.Logger.getLogger("t").log(java.util.logging.Level.INFO, "{0}", new Cell()); })"),
      5, "a caller can run it"));
}

constexpr const char* kJob =
    "private static final class Job implements Runnable { static int of(int n) { return 1 / n; } "
    "public void run() { of(0); } }";

TEST_F(NarrowRules, APrivateObjectThatLeavesThroughAnAliasIsNeverSafe) {
  for (const char* exit :
       {"public static Runnable[][] grid() { Runnable[][] g = new Runnable[1][1]; "
        "g[0][0] = new Job(); return g; }",
        "public static void drain(List<? super Runnable> to) { Runnable[][] g = new "
        "Runnable[1][1]; "
        "g[0][0] = new Job(); if (to != null) to.add(g[0][0]); }",
        "public static Runnable[] copy() { Runnable[] to = new Runnable[1]; "
        "System.arraycopy(new Job[] {new Job()}, 0, to, 0, 1); return to; }",
        "public static Map<String, List<Runnable>> all() { Map<String, List<Runnable>> m = new "
        "TreeMap<>(); m.computeIfAbsent(\"a\", k -> new ArrayList<>()).add(new Job()); return m; "
        "}"})
    EXPECT_TRUE(ends(check(std::string(kJob) + exit), 5, "it fails at T.java:3")) << exit;
  EXPECT_TRUE(ends(check(R"(
    private static final class It implements Iterator<Integer> {
      int left;
      public boolean hasNext() { return true; }
      public Integer next() { return 1 / left; }
    }
    public static Iterable<Integer> all() { return It::new; })"),
                   5, "it fails at T.java:7"));
}

TEST_F(NarrowRules, APrivateObjectStaysInsideIfItsClassIsNotWidenedOrNoResultAdmitsIt) {
  for (const char* user :
       {"private Job job; public void plan() { job = new Job(); } "
        "public Object any() { return \"\"; }",
        "public static int count(Comparator<? super String> order) { "
        "List<Runnable> all = new ArrayList<>(); all.add(new Job()); return all.size(); }"})
    EXPECT_TRUE(ends(check(std::string(kJob) + user), 0, "safe")) << user;
}

TEST_F(NarrowRules, APrivateRecordIsAuditedOnlyIfItHasAMethodOfItsOwn) {
  const std::string grid =
      "public static Object[][] grid() { Object[][] g = new Object[1][1]; g[0][0] = new P(0); "
      "return g; } private record P(int n) ";
  EXPECT_TRUE(ends(check(grid + R"({ public final String toString() { return "" + 1 / n; } })"), 5,
                   "it fails at T.java:3"));
  EXPECT_TRUE(ends(check(grid + "{ }"), 0, "safe"));
}

TEST_F(NarrowRules, APrivateObjectThatIsReturnedAsAnObjectIsChecked) {
  const std::string peek = "public Object peek() { return top; }";
  EXPECT_TRUE(ends(check(kCell + peek), 10, "null dereference: this.next.key"));
  EXPECT_TRUE(ends(
      check("private static final class Cell { int key; public int hashCode() { return key; } } "
            "private Cell top; public void push() { top = new Cell(); }" +
            peek),
      0, "Cell.hashCode"));
}

TEST_F(NarrowRules, AWrongLimitInATestOfBothEndsIsTheBug) {
  EXPECT_TRUE(ends(scan(R"(
    private static final int[] DAYS = {31, 28, 31};
    private static boolean within(long n, long low, long high) { return low <= n && n <= high; }
    private static boolean isMonth(int m) { return within(m, 0, 3); }
    private static boolean isBad(int n) { return n < -1 || n > 1; }
    public static int days(int m) { return isMonth(m) ? DAYS[m] : -1; }
    public static char digit(int n) { return isBad(n) ? '?' : "01".charAt(n); })"),
                   10, "2 bugs"));
}

TEST_F(NarrowRules, ATestThatLetsOneEndPassIsNoRangeCheck) {
  EXPECT_TRUE(ends(scan(R"(
    private static boolean isLate(int day) { return day >= 5; }
    private static boolean isMidweek(int day) { return day >= 1 && day <= 3; }
    public static char early(int day) { return isLate(day) ? '?' : "MTWTFSS".charAt(day); }
    public static char other(int day) { return isMidweek(day) ? '?' : "MTWTFSS".charAt(day); })"),
                   0, "2 rejected arguments"));
}

TEST_F(NarrowRules, ATestWithoutABranchIsARangeCheckOnlyIfItsResultIsRequired) {
  const std::string helpers = R"(
    private static final int[] DAYS = {31, 28, 31};
    private static boolean last;
    private static boolean isMonth(int m) { return 0 <= m && m <= 11; }
    private static void note(boolean b) { last = b; }
    private static void require(boolean b) { if (!b) throw new IllegalArgumentException(); })";
  EXPECT_TRUE(ends(scan(helpers + R"(
    public static int stored(int m) { last = isMonth(m); return DAYS[m]; }
    public static int noted(int m) { note(isMonth(m)); return DAYS[m]; }
    public static int late(int m) { int d = DAYS[m]; require(isMonth(m)); return d; })"),
                   0, "no bug found"));
  EXPECT_TRUE(
      ends(scan(helpers + "public static int days(int m) { require(isMonth(m)); return DAYS[m]; }"),
           10, "1 bug"));
  EXPECT_TRUE(ends(scan(helpers + R"(
    private static void need(boolean b) { require(b); }
    public static int days(int m) { need(isMonth(m)); return DAYS[m]; }
    public static int both(int m, int n) { return isMonth(m) & isMonth(n) ? DAYS[m] : 0; })"),
                   10, "2 bugs"));
}

TEST_F(NarrowRules, AnInheritedOverloadDoesNotReplaceTheAssumedMethodOfAClass) {
  const std::string members = R"(
    public static class Base { public boolean ok() { return true; } }
    public static class Sized extends Base {
      int n;
      static boolean ok(Sized s) { return s.n > 0; }
      public int share() { return 9 / n; }
    })";
  EXPECT_TRUE(ends(check(members, "--include share --assume-method 'T$Sized.ok'"), 0, "safe"));
}

TEST_F(NarrowRules, AHashFunctionSpendsNoWorkOnLongerTurnsOfIntegers) {
  work_ = 300'000;
  EXPECT_TRUE(ends(check(R"(
    public static int slot(int x, int y) {
      int h = x * 1103515245 + 12345;
      h = h * 1103515245 + y * 7919;
      return 100 / ((h >>> 8) - 424242);
    })"),
                   10, "division by zero"));
}

TEST_F(NarrowRules, AClockOfTheJdkNeverChanges) {
  EXPECT_TRUE(ends(check(R"(
    private static final Clock FIXED = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);
    private static final Clock LATER = Clock.offset(FIXED, Duration.ofSeconds(1)).withZone(ZoneOffset.UTC);
    public static long f() { return FIXED.millis() + LATER.millis(); })"),
                   0, "safe"));
}

TEST_F(NarrowRules, AClockOfTheProgramMayChangeBehindOneOfTheJdk) {
  EXPECT_TRUE(ends(check(R"(
    private static class Ticks extends Clock {
      long left = 2;
      public ZoneId getZone() { return ZoneOffset.UTC; }
      public Clock withZone(ZoneId zone) { return this; }
      public Instant instant() { return Instant.EPOCH; }
      public long millis() { return --left; }
    }
    private static final Clock CLOCK = Clock.offset(new Ticks(), Duration.ZERO);
    public static long f() { return 1 / CLOCK.millis(); })",
                         "--entry f"),
                   5, "earlier calls may have changed T.CLOCK"));
}

std::string comparing(const std::string& body) {
  return "@SuppressWarnings({\"unchecked\", \"rawtypes\"}) public static <X extends Comparable> "
         "int f(X a, X b, "
         "int[] given) { if (a == null || b == null || given == null) return 0; " +
         body + " }";
}

TEST_F(NarrowRules, AnArrayThatIsNeverComparedRaisesNoDoubt) {
  EXPECT_TRUE(ends(
      check(comparing("Queue<int[]> all = new LinkedList<>(); all.add(new int[1]); all.add(given); "
                      "new HashMap<String, int[]>().put(\"a\", given); return a.compareTo(b);"),
            "--elements lawful"),
      0, "safe"));
}

TEST_F(NarrowRules, AnArrayThatACollectionPassesToAComparisonRaisesADoubt) {
  for (const char* body : {"all.push(new int[1]); return a.compareTo(all.pop());",
                           "all.push(given); return a.compareTo(all.pop());",
                           "all.push(given); all.forEach(o -> a.compareTo(o)); return 0;"})
    EXPECT_TRUE(
        ends(check(comparing(std::string("Deque<Object> all = new ArrayDeque<>(); ") + body),
                   "--elements lawful"),
             5, "may compare an array"))
        << body;
}

constexpr const char* kNames =
    "private final List<String> names = new LinkedList<>(), others = new LinkedList<>();"
    "public void add(String s) { if (s != null) names.add(s); }"
    "public int first() { return names.isEmpty() ? 0 : names.get(0).length(); }";

TEST_F(NarrowRules, AnIteratorThatOnlyReadsStoresNoNull) {
  EXPECT_TRUE(ends(check(std::string(kNames) + R"(
    public void print(boolean b) { (b ? others.iterator() : names.iterator()).forEachRemaining(System.out::println); })",
                         "--entry first"),
                   0, "safe"));
}

TEST_F(NarrowRules, AnIteratorThatACallbackReachesMayStoreNull) {
  EXPECT_TRUE(ends(check(std::string(kNames) + R"(
    public void blank(boolean b) {
      ListIterator<String> it = (ListIterator<String>) (b ? others.iterator() : names.iterator());
      it.forEachRemaining(s -> { if (it.hasPrevious()) it.set(null); });
    })",
                         "--entry first"),
                   10, "null dereference"));
}

TEST_F(NarrowRules, AComparatorInAReturnedCollectionIsCheckedAsItIsCalledThere) {
  const std::string order = "(Comparator.nullsFirst((a, b) -> Integer.compare(a % 10, b % 10))); }";
  EXPECT_TRUE(
      ends(check("public static TreeSet<Integer> set() { return new TreeSet<>" + order +
                 "public static Map<Integer, String> map() { return new TreeMap<>" + order +
                 "public static Queue<Integer> queue() { return new PriorityQueue<>" + order),
           0, "callers run it only through what T.map gives them"));
}

TEST_F(NarrowRules, AComparatorThatFailsInItsCollectionStaysADefect) {
  const ToolRun both = check(R"(
    public static TreeSet<Integer> open() { return new TreeSet<>(Comparator.nullsFirst((a, b) -> a / b)); }
    public static Set<Integer> wrapped() {
      return Collections.synchronizedSet(new TreeSet<>(Comparator.nullsFirst((Integer a, Integer b) -> a % b)));
    })");
  EXPECT_TRUE(ends(both, 10, "division by zero: a.intValue() / b.intValue()"));
  EXPECT_TRUE(ends(both, 10, "division by zero: a.intValue() % b.intValue()"));
}

/// Returns 250 implementations of an interface, each with more code than the limit on input classes takes for little.
std::string many_parts() {
  std::string all = "public interface Part { int size(); }";
  for (int n = 0; n < 250; ++n) {
    all += fmt::format(
        "public static class C{} implements Part {{ int n; public int size() {{ return 1; }} "
        "public int twice(int m) {{ return 2 * m; }} void m() {{",
        n);
    for (int statement = 0; statement < 20; ++statement) all += "n += 7;";
    all += "} }";
  }
  return all + "public static int size(Part p) { return p == null ? 0 : p.size(); }";
}

TEST_F(NarrowRules, TheLimitOnInputClassesConcernsOnlyAMethodThatCanReachThem) {
  work_ = 400'000;
  EXPECT_TRUE(ends(check(many_parts(), "--include 'T$C7.twice'"), 0, "safe"));
  EXPECT_TRUE(
      ends(check(many_parts(), "--include T.size"), 5, "more classes than --max-work allows"));
}

TEST_F(NarrowRules, EquivPaysLittleForTheAnalysisOfManyIndependentClasses) {
  for (const std::string version : {"old", "new"}) {
    std::string all = "public class T { public interface Part {}";
    for (int n = 0; n < 400; ++n)
      all += fmt::format(
          "public static class C{} implements Part {{ public int next(int m) {{ return {}; }} }}",
          n, version == "new" && n < 12 ? "2 + m - 1" : "m + 1");
    folder_.write(version + "/T.java", all + "}");
  }
  EXPECT_TRUE(ends(folder_.run("heapsum equiv old new -j 1 --timeout 0 --max-work 100000"), 0,
                   "equivalent"));
}

class ReadableReports : public ::testing::Test {
 protected:
  void SetUp() override {
    HS_NEEDS_JDK();
    folder_.write("app/src/pay/Bill.java", R"(package pay;
      public class Bill {
        public static long mean(int n) { return java.util.stream.IntStream.of(1).map(p -> p).sum() / n; }
        public static int share(int k) { return new Object() { int of() { return 4 / k; } }.of(); }
        public static int lambda(int l1, int access) { return l1 / access; }
      })");
  }
  ToolRun run(const std::string& command) {
    return folder_.run("heapsum " + command + " -j 1 --timeout 0 --max-work 500000");
  }

  InputFolder folder_;
};

TEST_F(ReadableReports, TextHasPathsFromTheWorkingFolderAndNoGeneratedNames) {
  for (const char* command : {"scan app/src", "check app/src --replay off -v"}) {
    const ToolRun found = run(command);
    EXPECT_TRUE(("\n" + found.out).contains("\napp/src/pay/Bill.java:3: ")) << found.out;
    EXPECT_TRUE(ends(found, 10, "IntStream.of(1).map(...).sum() / n"));
    EXPECT_TRUE(says(found, "division by zero: 4 / k")) << found.out;
    EXPECT_TRUE(says(found, "division by zero: l1 / access")) << found.out;
    EXPECT_FALSE(says(found, "new lambda")) << found.out;
    EXPECT_FALSE(says(found, "\npay/Bill.java")) << found.out;
  }
}

TEST_F(ReadableReports, JsonKeepsThePathsAndExpressionsOfEarlierReleases) {
  const ToolRun found = run("scan app/src --report json");
  EXPECT_TRUE(ends(found, 10, "\"pay/Bill.java\""));
  EXPECT_TRUE(says(found, "IntStream.of(1).map(new lambda()).sum() / n")) << found.out;
  EXPECT_FALSE(says(found, "app/src/pay")) << found.out;
}

}  // namespace
}  // namespace heapsum::testing::narrow_rules_test
