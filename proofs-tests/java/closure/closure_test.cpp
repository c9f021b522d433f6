// SPDX-License-Identifier: Apache-2.0
// The search of the states that calls build (docs/reference/java-commands.md).
#include <string>
#include <vector>

#include "../../cli/reading/folder.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::closure_test {
namespace {

constexpr const char* kLimits = " -j 1 --timeout 0 --max-work 6000000";
constexpr const char* kAccepted = " --fail-on bug --accept k,unwind,arrays,calls";
/// No other search for calls hides what the search of states answers.
constexpr const char* kAlone = " --calls 0 --format json";
constexpr const char* kClosed = "No sequence of ";

struct Case {
  const char *name, *given;
  int exit_code;
  const char* words;
};

std::string name_of(const ::testing::TestParamInfo<Case>& info) { return info.param.name; }
void PrintTo(const Case& c, std::ostream* out) { *out << c.name; }

ToolRun check(const std::string& words) {
  return shell("heapsum check proofs-tests/java/closure/" + words + kLimits);
}

class BuiltStates : public ::testing::TestWithParam<Case> {};

TEST_P(BuiltStates, DecideTheMethod) {
  HS_NEEDS_JDK();
  const Case& c = GetParam();
  const ToolRun run =
      check(std::string("guards/") + c.name + ".java --entry " + c.given + kAccepted + kAlone);
  EXPECT_TRUE(ends(run, c.exit_code, c.words));
}

const std::vector<Case> kGuards = {
    {"Agenda", "hasThird", 10, ".cancel()"},
    {"Buckets", "any", 10, ".remove("},
    {"Crumbs", "third", 10, R"(.enter(\"..\"))"},
    {"Dock", "bottom", 10, "try { dock.push("},
    {"Inbox", "third", 10, "iterator.remove()"},
    {"Journal", "third", 10, ".pop()"},
    {"Ladder", "lowest", 10, R"(.add(\")"},
    {"Pile", "third", 10, ".copy()"},
    {"Recents", "bottom", 10, "(true)"},
    {"Tickets", "third", 10, "ticket.cancel()"},
    {"Timers", "third", 10, ".expire()"},
    {"Watchers", "third", 10, ".remove("},
    {"Chain", "third", 5, "the field Chain.Link.next can be written by callers"},
    {"Events", "third", 5, "Events.handle(Consumer) calls accept on the caller's Consumer"},
    {"Alarms", "third", 0, "at most 5 Alarms.Timer objects"},
    {"Line", "at", 0, "reaches these 2 failures while at most 5 Line.Cell objects"},
    {"Quay", "bottom", 0, kClosed},
    {"Viewers", "third", 0, kClosed},
};
INSTANTIATE_TEST_SUITE_P(Closure, BuiltStates, ::testing::ValuesIn(kGuards), name_of);

class OneMoreMember : public ::testing::TestWithParam<Case> {};

TEST_P(OneMoreMember, DecidesWhetherAStackCloses) {
  HS_NEEDS_JDK();
  const InputFolder folder;
  folder.write("S.java", std::string(R"(import java.util.*;
    class Other { static int mode; }
    public final class S<T> {
      private static final class Cell<T> { T item; Cell<T> next; }
      private Cell<T> top; private int size;
      public void push(T t) { Cell<T> c = new Cell<>(); c.item = t; c.next = top; top = c; size++; }
      public T second() { return size < 2 ? null : top.next.item; }
    )") + GetParam().given + "}");
  EXPECT_TRUE(ends(folder.run(std::string("heapsum check S.java --entry second --replay off") +
                              kAccepted + kAlone + kLimits),
                   GetParam().exit_code, GetParam().words));
}

// clang-format off
const std::vector<Case> kMembers = {
    {"PackageMethod", "void drop() { top = null; }", 10, "s.drop()"},
    {"StaticMethod", "static void drop(S<?> s) { s.top = null; }", 10, "S.drop(s)"},
    {"WritingToString", "public String toString() { top = null; return \"\"; }", 10, "s.toString()"},
    {"NestedTool", "public static class Tool { public void on(S<?> s) { s.top = null; } }", 10, "tool.on(s)"},
    {"EnumTool", "public enum Tool { A; public void on(S<?> s) { s.top = null; } }", 10, "S.Tool.A"},
    {"FinalField", "public final Runnable r = new Runnable() { public void run() { top = null; } };", 10, ".run()"},
    {"HiddenInterface", "public Object o() { return new Runnable() { public void run() { top = null; } }; }", 10, "((Runnable) "},
    {"SharedThroughStatic", "private static S<?> last; public void m() { if (last != null && last != this) last.top = null; last = this; }", 10, "s2.m()"},
    {"ItselfAsArgument", "public void take(S<T> o) { top = o.top; o.top = null; int n = o.size; o.size = 0; size = n; }", 10, "s.take(s)"},
    {"EqualButNotSame", "public void m(T t) { if (t.equals(top.item) && t != top.item) size++; }", 10, "s.m("},
    {"EvenComparison", "public void m(String a, String b) { if (a.compareTo(b) == 2) size++; }", 10, "s.m("},
    {"NotANumber", "private double d; public void set(double x) { d = x; } public void m() { if (d != d) size = 2; }", 10, "NaN"},
    {"StoredNull", "public void m() { if (top != null && top.item == null) top = null; }", 5, "calls that pass null"},
    {"InternalHelper", "void cut() { top = null; } public void clear() { cut(); size = 0; }", 5, "internal helpers fail"},
    {"LevelButNotEqual", "public <C extends Comparable<C>> void m(C a, C b) { if (a.compareTo(b) == 0 && !a.equals(b)) top = null; }", 5, "did not reproduce"},
    {"LateCounter", "private int n; public void m() { if (++n == 100000) top = null; }", 5, "did not reproduce"},
    {"LargeSteps", "private int n; public void m() { n += 50000000; if (n < 0) top = null; }", 5, "did not reproduce"},
    {"Lambda", "public Runnable r() { return () -> top = null; }", 5, "state in a lambda"},
    {"LeakedArray", "private final int[] a = {0}; public int[] a() { return a; } public void m() { size += a[0]; }", 5, "state in an array"},
    {"LeakedList", "private final List<T> a = new ArrayList<>(); public List<T> a() { return a; } public void m() { size += a.size(); }", 5, "of class ArrayList"},
    {"ThrownHandle", "static class E extends Error { int[] a; } private final int[] a = {0}; public void m() { size += a[0]; E e = new E(); e.a = a; throw e; }", 5, "of class S.E"},
    {"ToolInException", "static class E extends Error { void on(S<?> s) { s.top = null; } }", 10, ".on(s)"},
    {"ArrayArgument", "public void m(int[] a) { if (a.length == 9) top = null; }", 5, "in S.m has code that never ran"},
    {"BulkMethod", "public void m(List<T> a) { size += a.size(); }", 10, ".add("},
    {"ClassOfElement", "public void m(T t) { if (t instanceof Long) top = null; }", 5, "the class of an element"},
    {"LongString", "public void m(String s) { if (s.length() == 50) top = null; }", 5, "on a string"},
    {"ForeignStatic", "public void m() { size += Other.mode; }", 5, "static field Other.mode"},
    {"PublicStatic", "public static int mode; public void m() { size += mode; }", 5, "static field S.mode"},
    {"Chance", "public void m() { if (Math.random() < 1e-9) top = null; }", 5, "depends on the environment"},
    {"LongLoop", "public void m(int n) { for (int i = 0; i < n; i++) if (i == 5000) top = null; }", 5, "loops or recurses"},
    {"Native", "public native void m();", 5, "unsupported code"},
    {"TwoHandles", "public static final class H { } public void m(H a, H b) { if (a != null && b != null && a != b) top = null; }", 5, "needs more objects"},
    {"AbstractTool", "public abstract static class Tool { public final void on(S<?> s) { s.top = null; } }", 5, "S.Tool.on(S) can run in a subclass"},
    {"DefaultMethod", "public interface Tool { default void on(S<?> s) { s.top = null; } }", 5, "S.Tool.on(S) can run in a subclass"},
    {"AbstractConstructor", "public abstract static class Tool { protected Tool(S<?> s) { s.top = null; } }", 5, "new S.Tool(S) can run in a subclass"},
    {"AfterALargeEnum", "private enum D { A, B, C, D, E, F, G } private D d; public void m() { if (d != null) top = null; d = D.G; }", 10, "s.m()"},
    {"AfterALargeTable", "private static class P { static final Cell<?>[] ALL = new Cell<?>[7]; static { for (int i = 0; i < 7; i++) ALL[i] = new Cell<>(); } } private int n; public void m() { if (n == 7) top = null; n = P.ALL.length; }", 10, "s.m()"},
    {"AfterATableOfAnotherClass", "private static class P { static final P A = new P(), B = new P(), C = new P(), D = new P(), E = new P(), F = new P(); } private P p; public void m() { if (p != null) top = null; p = P.F; }", 10, "s.m()"},
    {"ReadingAbstractTool", "public abstract static class Tool { public int of(S<?> s) { return s.size; } }", 0, kClosed},
    {"HarmlessLargeEnum", "private enum D { A, B, C, D, E, F, G } private D d; public void m() { d = D.G; }", 0, kClosed},
    {"Counter", "private int n; public void m() { n++; }", 0, "counts beyond 2^30 in n"},
    {"Text", "public Object m(int n) { return n + \": \" + top.item; }", 0, kClosed},
    {"Copy", "public List<T> m() { List<T> a = new ArrayList<>(); for (Cell<T> c = top; c != null; c = c.next) a.add(c.item); return a; }", 0, kClosed},
    {"ReadingCallback", "public void m(java.util.function.Consumer<T> f) { f.accept(top.item); }", 0, kClosed},
    {"Equals", "public boolean equals(Object o) { return o instanceof S<?> s && s.size == size; }", 0, kClosed},
};
// clang-format on
INSTANTIATE_TEST_SUITE_P(Closure, OneMoreMember, ::testing::ValuesIn(kMembers), name_of);

TEST(Closure, ClosedStatesChangeTheExitCodeOnlyWithBothOptions) {
  HS_NEEDS_JDK();
  const std::string line = "guards/Line.java --entry at --format json ";
  EXPECT_TRUE(ends(check(line), 10, R"("outside_states": true)"));
  EXPECT_TRUE(ends(check(line + "--accept k,unwind,arrays,calls"), 10, kClosed));
  EXPECT_TRUE(ends(check(line + "--fail-on bug --accept k,unwind,arrays"), 5, "--accept calls"));
  EXPECT_TRUE(ends(check(line + kAccepted), 0, R"("verdict_of_rest": "safe within bounds")"));
}

TEST(Closure, ABugBehindAnIteratorIsShownAsCallsByDefault) {
  HS_NEEDS_JDK();
  EXPECT_TRUE(
      ends(check("guards/Inbox.java --entry third --fail-on bug"), 10, "iterator.remove()"));
}

TEST(Closure, ASearchTreeHasTheCatalanNumbersOfStates) {
  HS_NEEDS_JDK();
  // 1 + 1 + 2 + 5 + 14 + 42, and the start.
  EXPECT_TRUE(ends(check(std::string("correct/Ranks.java --entry at") + kAccepted + kAlone), 0,
                   R"("states": 66)"));
}

TEST(Closure, ASearchThatRunsOutOfWorkClosesNothing) {
  HS_NEEDS_JDK();
  EXPECT_TRUE(ends(shell(std::string("heapsum check proofs-tests/java/closure/correct/Fifo.java "
                                     "--entry take --timeout 0 --max-work 100000") +
                         kAccepted + kAlone),
                   5, "the search reached its limit on work"));
}

TEST(Closure, ALineThatOnlyLargerStructuresRunStaysOpen) {
  HS_NEEDS_JDK();
  const InputFolder folder;
  folder.write("S.java", R"(public class S {
    private static class Cell { Cell next; }
    private Cell top, mark; private int size;
    public void push() { Cell c = new Cell(); c.next = top; top = c; if (++size == 900) mark = c; }
    public boolean m() {
      if (size < 500) return false;
      return mark.next == null;
    } })");
  EXPECT_TRUE(
      ends(folder.run(std::string("heapsum check S.java --entry m") + kAccepted + kAlone + kLimits),
           5, "line 7 of S never ran"));
}

TEST(Closure, WithoutASourceANullInAFieldThatACallSetsIsAFailure) {
  HS_NEEDS_JDK();
  const InputFolder folder;
  folder.write("Roster.java",
               shell("sed 's/if (size == 0) first = seat/if (size == 0) last = seat/' "
                     "proofs-tests/java/closure/correct/Roster.java")
                   .out);
  const ToolRun run =
      folder.run(std::string("javac -g Roster.java && rm Roster.java && heapsum check "
                             "Roster.class --k 2") +
                 kAccepted + kAlone + kLimits);
  const nlohmann::json leave = nlohmann::json::parse(run.out)["methods"].back();
  EXPECT_EQ(leave["entry"], "Seat.leave");
  EXPECT_EQ(leave.dump().find(kClosed), std::string::npos) << leave;
}

TEST(Closure, AFailureIsNotFoldedIfCallersCanWriteFieldsOrAnInvariantAdmitsIt) {
  HS_NEEDS_JDK();
  const auto checked = [](const std::string& access, const std::string& options) {
    const InputFolder folder;
    folder.write("S.java", "public class S { " + access + R"( int size; private Cell top;
      private static class Cell { Cell next; }
      public void push() { Cell c = new Cell(); c.next = top; top = c; size++; }
      boolean isValid() { return size >= 0; }
      public boolean hasTwo() { return size > 0 && top.next != null; } })");
    return folder.run("heapsum check S.java --entry hasTwo" + options + kLimits);
  };
  EXPECT_TRUE(ends(checked("private", ""), 10, "1 failure needs objects outside"));
  EXPECT_TRUE(ends(checked("public", ""), 10, "S.java:5: error: null dereference"));
  EXPECT_TRUE(ends(checked("private", " --assume-method isValid"), 10,
                   "S.java:5: error: null dereference"));
}

TEST(Closure, AStackOverflowStaysOpen) {
  HS_NEEDS_JDK();
  EXPECT_TRUE(
      ends(check(std::string("correct/Balanced.java --entry add --k 2") + kAccepted + kAlone), 5,
           "cannot rule out a stack overflow"));
}

TEST(Closure, ARecursiveTreeClosesIfTheUserLeavesOutExceptions) {
  HS_NEEDS_JDK();
  const ToolRun run =
      check(std::string("correct/Balanced.java --entry add --k 2 --property null,cast,assertion") +
            kAccepted + kAlone);
  EXPECT_TRUE(ends(run, 0, "reaches these 4 failures"));
  EXPECT_EQ(nlohmann::json::parse(run.out)["defects"].size(), 4U);
  EXPECT_TRUE(says(run, "not checked: the kinds of defect that --property leaves out"));
}

TEST(Closure, TheReportHasTheTimeoutThatWasGiven) {
  HS_NEEDS_JDK();
  const ToolRun run = shell(
      std::string(
          "heapsum check proofs-tests/java/closure/guards/Line.java --entry at --timeout 500") +
      kAccepted + kAlone);
  EXPECT_EQ(nlohmann::json::parse(run.out)["methods"][0]["options"]["timeout_seconds"], 500);
}

TEST(Closure, NoMutantThatFailsOnAJvmIsClosed) {
  HS_NEEDS_JDK();
  EXPECT_TRUE(ends(shell("python3 -B tools/closure/false_closures.py --mutants 12"), 0,
                   "12 mutants, 0 wrong"));
}

TEST(Closure, NoMutantThatDiffersOnAJvmIsEquivalent) {
  HS_NEEDS_JDK();
  EXPECT_TRUE(ends(shell("python3 -B tools/closure/false_pairs.py --mutants 12"), 0,
                   "\n8 mutants, 0 wrong"));
}

}  // namespace
}  // namespace heapsum::testing::closure_test
