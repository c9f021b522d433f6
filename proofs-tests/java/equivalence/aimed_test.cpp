// SPDX-License-Identifier: Apache-2.0
// `equiv` spends its work on the edit: aimed walks, the states that they reach, the method that it chooses, and its report.
#include <string>

#include <fmt/format.h>

#include "../../cli/reading/folder.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::aimed_test {
namespace {

constexpr const char* kAccepting = "--fail-on bug --accept k,unwind,arrays,calls";

class Aimed : public ::testing::Test {
 protected:
  void SetUp() override { HS_NEEDS_JDK(); }

  /// The versions have `was` and `now` in place of the "@" in the text.
  void write(const std::string& name, const std::string& text, const std::string& was = "",
             const std::string& now = "") {
    for (const auto& [version, part] : {std::pair("old", was), std::pair("new", now)}) {
      std::string source = "import java.util.*;\n" + text;
      if (const std::size_t at = source.find('@'); at != std::string::npos)
        source.replace(at, 1, part);
      folder_.write(fmt::format("{}/{}.java", version, name), source);
    }
  }

  /// The output is on one line.
  ToolRun run(const std::string& command, int work = 2'000'000) {
    return folder_.run(fmt::format(
        "unset HEAPSUM_SECOND_OPINION; heapsum {} -j 1 --timeout 0 --max-work {} >out; code=$?; "
        "tr -s ' \\n' ' ' <out; exit $code",
        command, work));
  }
  ToolRun compare(const std::string& options = "--fail-on bug", int work = 2'000'000) {
    return run("equiv old new " + options, work);
  }

  /// Returns whether the tests of the old version pass on it, and fail on the new one.
  bool tests_notice_edit(const std::string& name) {
    EXPECT_EQ(run(fmt::format("testgen old/{}.java -o tests", name)).exit_code, 0);
    const auto on = [&](const char* version) {
      return folder_.run(
          fmt::format("javac -nowarn -d {0}.classes -cp {2} {0}/{1}.java tests/*.java && "
                      "java -cp {0}.classes:{2} org.junit.runner.JUnitCore {1}Test",
                      version, name, "/usr/share/java/junit4.jar"));
    };
    return says(on("old"), "OK (") && says(on("new"), "Tests run:");
  }

  InputFolder folder_;
};

constexpr const char* kPages = R"(public final class Pages {
  private final List<int[]> full = new ArrayList<>();
  private int[] open = new int[40];
  private int used;
  public void add(int n) { if (used == 40) { full.add(open); open = new int[40]; used = 0; } open[used++] = n; }
  public int first() { return full.isEmpty() ? open[0] : full.get(0)[0]; }
  public void mark() { page()[0] = -1; }
  private int[] page() { return full.isEmpty() ? open : @; }
)";

constexpr const char* kChain = R"(public final class Chain {
  private final int length, marks;
  private Chain(int length, int marks) { this.length = length; this.marks = marks; }
  public static Chain empty() { return new Chain(0, 0); }
  public Chain with(int value) { return new Chain(length + 1, length == 90 ? @ : marks); }
  public int share() { return 12 / (2 - marks); }
})";

constexpr const char* kGame = R"(public class Game {
  public static final class Move { final long key; private Move(long key) { this.key = key; } }
  private long room = 7919;
  private int depth;
  public List<Move> moves() { return List.of(new Move(room * 48271 % 1000003)); }
  public void play(Move move) { if (move.key == room * 48271 % 1000003) { room = move.key; depth++; } }
  public int score() { return 60 / (@); }
})";

constexpr const char* kLine = R"(public class Line {
  private static final class Node { int value; Node next, prev; }
  private Node head, tail;
  public void add(int value) { Node n = new Node(); n.value = value; n.prev = tail; if (tail == null) head = n; else tail.next = n; tail = n; }
  public int take() { if (head == null) throw new NoSuchElementException(); Node n = head; @ return n.value; }
  public void drop(int value) { for (Node n = head; n != null; n = n.next) if (n.value == value) { unlink(n); return; } }
  private void unlink(Node n) {
    if (n.prev == null) head = n.next; else n.prev.next = n.next;
    if (n.next == null) tail = n.prev; else n.next.prev = n.prev;
  }
})";
constexpr const char* kInline =
    "head = n.next; if (head == null) tail = null; else head.prev = null;";

TEST_F(Aimed, AnEditOfAPrivateMethodComesBeforeTheClassesThatCallIt) {
  write("Pages", std::string(kPages) + "}", "full.get(0)", "full.get(0).clone()");
  for (int n = 10; n < 40; ++n)
    write(fmt::format("Client{}", n),
          fmt::format("public class Client{} {{ private final Pages p = new Pages(); public int "
                      "read() {{ p.mark(); return p.first(); }} }}",
                      n));
  EXPECT_TRUE(ends(compare("--fail-on bug", 1'000'000), 10, "pages.mark();"));
}

TEST_F(Aimed, UnrelatedAccessorsHideNoDifference) {
  std::string text = kPages;
  for (int n = 0; n < 150; ++n)
    text += fmt::format("private int f{0}; public void set{0}(int n) {{ f{0} = n; }}\n", n);
  write("Pages", text + "}", "full.get(0)", "full.get(0).clone()");
  EXPECT_TRUE(ends(compare("--fail-on bug", 1'000'000), 10, "pages.mark();"));
}

TEST_F(Aimed, APersistentStructureGrowsPastAConstant) {
  write("Chain", kChain, "1", "0");
  EXPECT_TRUE(ends(compare(), 10, "chain2 = chain2.with("));
}

TEST_F(Aimed, ScanGrowsAPersistentStructure) {
  write("Chain", kChain, "2");
  EXPECT_TRUE(ends(run("scan old/Chain.java"), 10, "i < 91; i++) chain2"));
}

TEST_F(Aimed, TestsGrowAPersistentStructure) {
  HS_NEEDS_JUNIT();
  write("Chain", kChain, "1", "0");
  EXPECT_TRUE(tests_notice_edit("Chain"));
}

TEST_F(Aimed, AnArgumentMayComeFromAReturnedList) {
  write("Game", kGame, "1 + depth", "1 + depth % 5");
  EXPECT_TRUE(ends(compare(), 10, "game.play(move5)"));
}

TEST_F(Aimed, ScanTakesAnArgumentFromAReturnedList) {
  write("Game", kGame, "5 - depth");
  EXPECT_TRUE(ends(run("scan old/Game.java"), 10, "game.play(move5)"));
}

TEST_F(Aimed, AClosedPairDecidesItsRowsOnlyWithAcceptCalls) {
  write("Line", kLine, kInline, "unlink(n);");
  EXPECT_TRUE(ends(compare(kAccepting), 0, "No sequence of public calls differs"));
  EXPECT_TRUE(ends(compare("--fail-on bug --accept k,unwind,arrays"), 5,
                   "With --accept calls, that decides its rows."));
}

TEST_F(Aimed, AClosedPairDoesNotDecideAnUnchangedCaller) {
  write("Line", kLine, kInline, "unlink(n);");
  write("Desk", "public class Desk { public static int serve(Line l) { return l.take(); } }");
  const ToolRun found = compare(kAccepting);
  EXPECT_TRUE(ends(found, 5, "No sequence of public calls differs"));
  EXPECT_TRUE(says(found, "Desk.serve inconclusive")) << found.out;
}

TEST_F(Aimed, AClosedPairThatNeedsAFactDecidesNothing) {
  write("Bus", R"(public class Bus {
  private final List<Runnable> all = new ArrayList<>();
  private int rounds;
  public void on(Runnable r) { all.add(r); }
  public void fire() { if (rounds != 0) return; for (Runnable r : @) r.run(); }
})",
        "new ArrayList<>(all)", "all");
  EXPECT_EQ(compare(kAccepting).exit_code, 5);
}

TEST_F(Aimed, AClosedPairWithAWritableFieldDecidesNothing) {
  write("Pile", R"(public class Pile {
  private static final class Node { int value; Node next; }
  private Node top;
  public int floor;
  public void add(int value) { Node n = new Node(); n.value = value; n.next = top; top = n; }
  public int take() { if (top == null) return @; int v = top.value; top = top.next; return v; }
})",
        "floor", "0");
  EXPECT_TRUE(ends(compare(kAccepting), 5, "since callers can reach its fields or nodes"));
}

TEST_F(Aimed, TheReportBeginsWithAFailedInitializer) {
  write("Words", R"(public class Words {
  private static final ResourceBundle ALL = ResourceBundle.getBundle("words");
  private int asked;
  public String word(String key) { asked += @; return ALL.getString(key); }
})",
        "1", "2");
  const ToolRun found = compare();
  EXPECT_TRUE(ends(found, 5, "Can't find bundle"));
  EXPECT_TRUE(found.out.starts_with(
      "The random walks of Words did not reach the edit, because the initializer of Words"))
      << found.out;
}

TEST_F(Aimed, TheReportNamesTheEditedLinesThatNoCallRan) {
  const std::string unproved = R"(public class Gate {
  private int state;
  public void turn() { state = (state + 2) % 4; }
  public int pass() {
    if (state == 1)
      return @;
    return state % 2;
  }
})";
  write("Gate", unproved, "1", "2");
  EXPECT_TRUE(ends(compare(), 5, "to run 1 of 1 edited lines: Gate.java:7."));
  write("Gate", unproved, "1; state &= 3", "1; state &= 2");
  EXPECT_TRUE(ends(compare(), 5, "Calls on a JVM ran each edited line."));
}

TEST_F(Aimed, TestsNoticeAChangedStream) {
  HS_NEEDS_JUNIT();
  write("Prices", R"(public class Prices {
  public record Offer(int shop, int cents) {}
  private final List<Offer> all = new ArrayList<>();
  public void add(int shop, int cents) { all.add(new Offer(shop, cents)); }
  public Optional<Offer> best(int least) {
    return all.stream().filter(o -> o.cents() > least).@(Comparator.comparingInt(Offer::cents));
  }
})",
        "min", "max");
  EXPECT_TRUE(tests_notice_edit("Prices"));
}

}  // namespace
}  // namespace heapsum::testing::aimed_test
