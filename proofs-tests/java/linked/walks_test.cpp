// SPDX-License-Identifier: Apache-2.0
// Faults that only a longer history of calls shows. JUnit on the edited class is the judge of a test.
#include <algorithm>
#include <string>

#include "../../cli/reading/folder.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::walks_test {
namespace {

constexpr const char* kLine = R"(public class S {
  private static final class Seat { int name; Seat next, previous; }
  private Seat first;
  private int moves;
  private Seat find(int name) { Seat s = first; while (s != null && s.name != name) s = s.next; return s; }
  public boolean has(int name) { return find(name) != null; }
  public void enter(int name) {
    Seat s = new Seat(); s.name = name; s.next = first;
    if (first != null) first.previous = s;
    first = s;
  }
  public void leave(int name) {
    Seat s = find(name);
    if (s == null) return;
    if (s.previous == null) first = s.next; else s.previous.next = s.next;
    if (s.next != null) s.next.previous = s.previous;
    moves++;
  }
})";
constexpr const char* kStaleLink = "s/s.next.previous = s.previous//";

class Walks : public ::testing::Test {
 protected:
  void SetUp() override { HS_NEEDS_JUNIT(); }

  [[nodiscard]] ToolRun run(const std::string& line) const {
    return folder_.run(R"(unset HEAPSUM_SECOND_OPINION
bounded() { heapsum "$@" --timeout 0 --max-work 600000; }
export CLASSPATH=classes:/usr/share/java/junit4.jar
)" + line);
  }
  /// Writes old/S.java, and new/S.java with the edit of a sed script.
  void versions(const std::string& source, const std::string& edit) const {
    folder_.write("old/S.java", source);
    ASSERT_EQ(run("mkdir -p new && sed '" + edit + "' old/S.java > new/S.java").exit_code, 0);
  }

  InputFolder folder_;
};

TEST_F(Walks, AStaleLinkIsShownAsCallsInAShortReportWhateverTheThreads) {
  versions(kLine, kStaleLink);
  const ToolRun one = run("bounded equiv old new --fail-on bug -j 1");
  EXPECT_TRUE(ends(one, 10, "  calls "));
  EXPECT_TRUE(one.out.starts_with("new/S.java:13: difference")) << one.out;
  EXPECT_LE(std::ranges::count(one.out, '\n'), 40);
  EXPECT_EQ(run("bounded equiv old new --fail-on bug -j 3").out, one.out);
}

TEST_F(Walks, AHandleIsUsedAfterItsContainerHasChanged) {
  versions(R"(public class S {
      public static final class Ticket {
        private boolean valid = true;
        private Ticket() {}
        public int use() { if (!valid) throw new IllegalStateException(); valid = false; return 1; }
      }
      private Ticket latest;
      public Ticket issue() { return latest = new Ticket(); }
      public void revoke() { if (latest != null) latest.valid = false; latest = null; }
    })",
           "s/latest.valid = false//");
  EXPECT_TRUE(ends(run("bounded equiv old new --fail-on bug"), 10, "ticket.use()"));
}

TEST_F(Walks, ALambdaCollectsWhatStaticStateHasKept) {
  versions(R"(public class S {
      private static int last, before;
      public static void note(int n) { before = last; last = n; }
      public static void forget() { last = 0; before = 0; }
      public static void replay(java.util.function.IntConsumer to) { to.accept(before); }
    })",
           "s/before = 0;//");
  EXPECT_TRUE(ends(run("bounded equiv old new --fail-on bug"), 10, "S.replay("));
}

TEST_F(Walks, ATestNoticesAStaleLinkAndTheReportNamesAWriteThatNothingReads) {
  versions(kLine, kStaleLink);
  const ToolRun made = run("bounded testgen old/S.java");
  ASSERT_TRUE(ends(made, 0, "noticed by no test of calls\n  S.java:17: moves\n"));
  EXPECT_FALSE(says(made, "left out")) << made.out;
  EXPECT_TRUE(ends(run("javac --release 8 -d classes new/S.java heapsum-tests/STest.java && "
                       "java org.junit.runner.JUnitCore STest"),
                   1, "AssertionError"));
}

TEST_F(Walks, AClassWithoutMethodsGetsTestsOfWhatItInherits) {
  versions(R"(public class S { private int sum; public void add(int n) { sum += n; }
      public boolean isAbove(int n) { if (sum == n + 7) return false; return sum > n; } })",
           "s/if (sum == n + 7) return false;//");
  folder_.write("old/H.java", "public class H extends S { }");
  ASSERT_TRUE(
      ends(run("javac -g -d built old/*.java && bounded testgen H -cp built"), 0, "HTest.java"));
  EXPECT_TRUE(ends(run("javac -d classes new/S.java old/H.java heapsum-tests/HTest.java && "
                       "java org.junit.runner.JUnitCore HTest"),
                   1, "AssertionError"));
}

TEST_F(Walks, ScanFindsACrashAfterGrowingAndShrinkingAndNoneInTheCorrectClass) {
  versions(R"(public class S {
      private static final class Block { Block below; int used; }
      private Block top = new Block(), spare;
      private int size;
      public void push() {
        if (top.used == 6) {
          Block b = spare;
          if (b == null) { b = new Block(); b.below = top; } else { b.below = top; }
          spare = null;
          top = b;
        }
        top.used++; size++;
      }
      public void pop() {
        if (size == 0) return;
        if (top.used == 0) { spare = top; top = top.below; spare.below = null; }
        top.used--; size--;
      }
    })",
           "s/else { b.below = top; }//");
  EXPECT_TRUE(ends(run("bounded scan old/S.java"), 0, "no bug found"));
  EXPECT_TRUE(ends(run("bounded scan new/S.java"), 10, "S.java:17: bug"));
}

constexpr const char* kTill = R"(public class S {
  private int pending, calls;
  private static int log(int n) { return n; }
  public boolean isSmall() { return pending < 5000; }
  public boolean isIdle() { return pending == 0; }
  public void ring(int price) { calls++; if (price > 0 && price < 1000) pending += price; log(price); }
  public void cancel() { calls++; pending = 0; }
  public int due(int given, int tip) { return given < pending ? -1 : tip; }
  public int count(int given, int tip) { return given == tip ? calls : 0; }
})";

TEST_F(Walks, ShowADifferenceThatTheOptionsAdmit) {
  versions(kTill, "s/calls++; pending = 0;/calls++;/");
  for (const std::string option :
       {"--ignore-field S.calls", "--assume-method isSmall", "--unknown S.log"})
    EXPECT_TRUE(ends(run("bounded equiv old new --fail-on bug " + option), 10, "s.cancel()"))
        << option;
}

TEST_F(Walks, ShowNoDifferenceThatTheOptionsExclude) {
  for (const auto& [edit, option] :
       {std::pair("s/calls++; pending = 0;/pending = 0;/", "--ignore-field S.calls"),
        {"s/calls++; pending = 0;/calls++;/", "--compare result"},
        {"s/calls++; pending = 0;/calls++;/", "--assume-method isIdle --entry cancel"}}) {
    versions(kTill, edit);
    EXPECT_EQ(run("bounded equiv old new --fail-on bug").exit_code, 10) << option;
    EXPECT_TRUE(
        ends(run(std::string("bounded equiv old new --fail-on bug ") + option), 0, "equivalent"))
        << option;
  }
}

TEST_F(Walks, ATestNoticesThatOneCallOfASetterIsDropped) {
  const std::string source = R"(public class S {
      private static final class Part { int mark; Part next; void setMark(int m) { mark = m; } }
      private final Part first = new Part();
      public void mark(int m) { first.setMark(m); }
      public void split() { Part p = new Part(); p.setMark(first.mark); p.next = first.next; first.next = p; }
      public int markAt(int n, int otherwise) { return n == 1 && first.next != null ? first.next.mark : n == 0 ? first.mark : otherwise; }
    })";
  versions(source, "s/p.setMark(first.mark);//");
  ASSERT_TRUE(ends(run("bounded testgen old/S.java"), 0, "STest.java"));
  EXPECT_TRUE(ends(run("javac -d classes new/S.java heapsum-tests/STest.java && "
                       "java org.junit.runner.JUnitCore STest"),
                   1, "AssertionError"));
}

TEST_F(Walks, TestgenCallsAnOwnThrowARefusalAsScanCallsItNoBug) {
  folder_.write("S.java", R"(public class S {
  private int size;
  public void add() { size = 1; }
  public int first() { if (size == 0) throw new java.util.NoSuchElementException(); return 7; }
  public int part() { return 6 / size; }
})");
  for (const std::string how : {"", " --no-run", " --replay off"}) {
    const ToolRun made = run("bounded testgen S.java" + how);
    EXPECT_TRUE(ends(made, 0, "S.first: 2 tests, 1 of them of refusals;")) << how;
    EXPECT_TRUE(ends(made, 0, "S.part: 2 tests, 1 of them of defects")) << how;
  }
  const ToolRun scanned = run("bounded scan S.java");
  EXPECT_TRUE(ends(scanned, 10, "S.java:5: bug"));
  EXPECT_FALSE(says(scanned, "S.java:4: bug"));
}

TEST_F(Walks, RepeatACallPastAConstantOfTheCode) {
  versions(R"(public class S {
  private int size, pages;
  public void add() { if (++size % 200 == 0) pages++; }
  public void undo() { if (size > 0) size--; }
  public int pages() { return pages; }
})",
           "s/pages++/pages += 2/");
  EXPECT_TRUE(ends(run("bounded equiv old new --fail-on bug"), 10, "; i++) s.add()"));
}

TEST_F(Walks, TakeAnArgumentFromAnotherFile) {
  versions(R"(public class S {
  private final Rule rule; private int last, before, older;
  public S(Rule rule) { this.rule = rule; }
  public void add(int n) { older = before; before = last; last = rule.step(n); }
  public void back() { last = before; before = older; older = 0; }
  public int last() { return last; }
})",
           "s/before = older; //");
  for (const std::string version : {"old/", "new/"}) {
    folder_.write(version + "Rule.java", "public interface Rule { int step(int n); int rank(); }");
    folder_.write(version + "Twice.java",
                  "class Twice implements Rule { public int step(int n) { return 2 * n; } public "
                  "int rank() { return 2; } }");
  }
  EXPECT_TRUE(ends(run("bounded equiv old new --fail-on bug"), 10, "new S(new Twice())"));
}

TEST_F(Walks, TheReportSaysIfNoneCanBuildTheClass) {
  versions(R"(public class S {
  private final int step;
  public S(Source b) { step = b.step(); }
  public int next(int n) { return n + step; }
}
interface Source { int step(); int rank(); })",
           "s/n + step/n - step/");
  EXPECT_TRUE(ends(run("bounded equiv old new --fail-on bug"), 5,
                   "no random walk could build an object of its class"));
}

}  // namespace
}  // namespace heapsum::testing::walks_test
