// SPDX-License-Identifier: Apache-2.0
// Checkers as people write them: with loggers, statics, generic keys, and passes that cannot be folded.
#include <string>

#include <fmt/format.h>

#include "../../cli/any_size/proofs.hpp"
#include "../../cli/reading/folder.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::written_checkers_test {
namespace {

using any_size::stays_open;

/// These trees are not balanced, so the depth of a recursion may stay open.
::testing::AssertionResult is_proved(const ToolRun& run) {
  if (!any_size::passes_but_for_depth(run)) return any_size::is_proved(run);
  return ::testing::AssertionResult(says(run, "+ proved for trees of every size")) << run.out;
}

const std::string kOrdered = R"(
  boolean ordered(N n, long low, long high) {
    return n == null || low < n.key && n.key < high && ordered(n.left, low, n.key) && ordered(n.right, n.key, high);
  }
  boolean ordered() { return ordered(root, Long.MIN_VALUE, Long.MAX_VALUE); })";
const std::string kCut = R"(
  N cut(N n) { if (n.left == null) return n.right; n.left = cut(n.left); return n; }
  public void right() { if (root != null) root = cut(root); }
  public void wrong() { if (root != null && root.left != null) root.left.key = root.key; })";

class WrittenChecker : public ::testing::Test {
 protected:
  void SetUp() override { HS_NEEDS_JDK(); }

  void write(const std::string& members, const std::string& of_node = "") {
    folder_.write("T.java", fmt::format("public class T {{\n static class N {{ int key; N left, "
                                        "right; {} }}\n private N root; {}\n}}",
                                        of_node, members));
  }

  ToolRun keeps(const std::string& options) {
    return folder_.run(
        "heapsum check T.java --assume-method valid --keeps -j 1 --timeout 0 --color never " +
        options);
  }

  /// Only a proof passes, and the search is short.
  ToolRun briefly(const std::string& entry, const std::string& options = "") {
    return keeps(
        fmt::format("--entry {} --invariant unfold --k 4 --unwind 1 --calls 0 {}", entry, options));
  }

  void expect_right_and_wrong() {
    EXPECT_TRUE(is_proved(briefly("right")));
    EXPECT_TRUE(ends(briefly("wrong"), 10, "reproduced on a JVM"));
  }

  InputFolder folder_;
};

TEST_F(WrittenChecker, ALoggerOnTheWayToFalseIsNoObstacle) {
  write(kOrdered + kCut + R"(
    private final double[] log = new double[4];
    void note() { log[0] += 0.5; }
    boolean valid() { if (!ordered()) note(); return ordered(); })");
  EXPECT_TRUE(is_proved(briefly("right")));
  EXPECT_TRUE(ends(briefly("wrong"), 10, "invariant failure"));
}

TEST_F(WrittenChecker, AFailureThatAlsoBreaksTheInvariantIsConfirmedAtItsOwnLine) {
  write(R"(private int size;
    boolean valid() { return size >= 0; }
    public void asserts(int n) {
      size = n;
      assert valid();
    }
    public void inCallee(int n) {
      size = n;
      asserts(n);
    }
    public void divides(int n) {
      size = -1;
      size = 0 / n;
    }
    public void right(int n) {
      size = n & 7;
      assert valid();
    })");
  for (const char* entry : {"asserts", "inCallee", "divides"}) {
    const ToolRun run = keeps(fmt::format("--calls 0 --entry {}", entry));
    EXPECT_TRUE(ends(run, 10, "reproduced on a JVM")) << entry;
    EXPECT_FALSE(says(run, "unconfirmed")) << run.out;
  }
  EXPECT_EQ(keeps("--entry right").exit_code, 0);
}

TEST_F(WrittenChecker, AnExcusedThrowDoesNotKeepTheBoundsFromRising) {
  write(kOrdered + R"(
    boolean valid() { return ordered(); }
    void deep(int key) {
      if (root != null && root.left != null && root.left.left != null && root.left.left.left != null)
        root.left.left.left.key = key;
    }
    public void guarded(int key) { if (key < 0) throw new IllegalArgumentException(); deep(key); }
    public void ofEmpty() { if (root == null) throw new IllegalStateException(); deep(root.key); }
    public void right(int key) { if (key < 0) throw new IllegalArgumentException(); })");
  for (const char* entry : {"guarded", "ofEmpty"})
    EXPECT_TRUE(ends(keeps(fmt::format("--calls 0 --entry {}", entry)), 10, "invariant failure"))
        << entry;
  EXPECT_TRUE(ends(keeps("--entry right"), 0, "excused"));
}

TEST_F(WrittenChecker, ALoggerThatRepairsTheTreeIsOne) {
  write(kOrdered + kCut + R"(
    void note() { root = null; }
    boolean valid() { if (!ordered()) note(); return ordered(); })");
  EXPECT_TRUE(says(briefly("right", "--max-work 50000"), "not unfolded because"));
}

TEST_F(WrittenChecker, AnEnumAndAStaticThatNothingWritesAreConstants) {
  write(kOrdered + kCut + R"(
    enum Hue { PALE, DARK }
    private static Hue wanted = Hue.DARK;
    boolean dark(N n) { return n == null || n.hue == wanted && dark(n.left) && dark(n.right); }
    boolean valid() { return ordered() && dark(root); }
    public void bleach() { if (root != null) root.hue = Hue.PALE; })",
        "Hue hue;");
  EXPECT_TRUE(is_proved(briefly("right")));
  EXPECT_TRUE(ends(briefly("bleach"), 10, "hue = Hue.PALE"));
}

TEST_F(WrittenChecker, AStaticThatChangesLaterIsNoConstant) {
  write(kOrdered + R"(
    private static int least = 0;
    public static void raise() { least = 10; }
    boolean above(N n) { return n == null || n.key >= least && above(n.left) && above(n.right); }
    boolean valid() { return ordered() && above(root); }
    public void plant() { if (root == null) { root = new N(); root.key = 5; } })");
  EXPECT_TRUE(ends(briefly("plant"), 10, "n.key >= T.least is false"));
}

const std::string kWithSentinel = R"(
  private static final N NIL = new N();
  public T() { root = NIL; }
  public void plant() { N n = new N(); n.left = n.right = NIL; n.size = 1; root = n; }
  boolean ok(N n, long low, long high) {
    return n == NIL || low < n.key && n.key < high && n.size == n.left.size + n.right.size + 1
        && ok(n.left, low, n.key) && ok(n.right, n.key, high);
  }
  boolean valid() { return ok(root, Long.MIN_VALUE, Long.MAX_VALUE); }
  N cut(N n) { if (n.left == NIL) { n.right.up = n.up; return n.right; } n.left = cut(n.left); n.size--; return n; }
  public void right() { if (root != NIL) root = cut(root); })";

TEST_F(WrittenChecker, AFieldOfTheSentinelThatTheCheckerNeverReadsMayBeWritten) {
  write(kWithSentinel, "int size; N up;");
  const ToolRun run = briefly("right");
  EXPECT_TRUE(is_proved(run));
}

TEST_F(WrittenChecker, AMethodThatChangesTheSentinelNeverPasses) {
  write(kWithSentinel + "public void wrong() { if (root != NIL) root.left.size = 7; }",
        "int size; N up;");
  EXPECT_TRUE(
      ends(briefly("wrong", "--accept k,unwind --max-work 200000"), 10, "invariant failure"));
}

std::string generic_tree(const std::string& methods) {
  return R"(public class T<K extends Comparable<K>> {
    private class N { K key; N left, right; }
    private N root;
    boolean ok(N n, K low, K high) {
      if (n == null) return true;
      if (low != null && n.key.compareTo(low) <= 0 || high != null && n.key.compareTo(high) >= 0) return false;
      return ok(n.left, low, n.key) && ok(n.right, n.key, high);
    }
    boolean valid() { return ok(root, null, null); }
    public boolean has(K key) { return has(root, key); }
    private boolean has(N n, K key) {
      if (n == null) return false;
      int c = key.compareTo(n.key);
      return c == 0 || has(c < 0 ? n.left : n.right, key);
    })" + methods +
         "}";
}

TEST_F(WrittenChecker, KeysAreElementsAndTheirNullArgumentIsExcused) {
  folder_.write("T.java", generic_tree(""));
  const ToolRun run = briefly("'has(Comparable)'");
  EXPECT_TRUE(is_proved(run));
  EXPECT_TRUE(says(run, "lawful elements")) << run.out;
  EXPECT_TRUE(says(run, "assuming an element in the key of each node")) << run.out;
  EXPECT_TRUE(
      ends(briefly("'has(Comparable)'", "--fail-on all --induction off"), 10, "null dereference"));
}

TEST_F(WrittenChecker, IfOneMethodStoresANullKeyAllAreCheckedWithNullKeys) {
  folder_.write("T.java",
                generic_tree("public void reserve() { if (root == null) root = new N(); }"));
  const ToolRun run = keeps("--invariant unfold --k 2 --unwind 2 --calls 0 --max-work 2000000");
  EXPECT_TRUE(ends(run, 10, "null dereference"));
  EXPECT_TRUE(says(run, "assuming an element or null in the key of each node")) << run.out;
}

const std::string kHeap = R"(
  boolean ok(N n, int least) { return n == null || n.key >= least && ok(n.left, n.key) && ok(n.right, n.key); }
  N mirrored(N n) { if (n == null) return null; N l = mirrored(n.left); n.left = mirrored(n.right); n.right = l; return n; }
  public void right() { root = mirrored(root); }
  public void wrong() { if (root != null) root.right = root.left; })";

TEST_F(WrittenChecker, TheShapeOfAHeapIsAssumedOnlyOnRequestAndThenAsserted) {
  write(kHeap + "boolean valid() { return ok(root, 0); }");
  EXPECT_TRUE(stays_open(briefly("right", "--max-work 200000"), "--assume-tree"));
  const ToolRun assumed = briefly("right", "--assume-tree");
  EXPECT_TRUE(is_proved(assumed));
  EXPECT_TRUE(says(assumed, "assuming a tree along left and right")) << assumed.out;
  EXPECT_TRUE(ends(keeps("--entry wrong --assume-tree --k 2"), 10, "--assume-tree after T.wrong"));
  EXPECT_TRUE(
      ends(folder_.run("heapsum check T.java --assume-tree"), 1, "no invariant is assumed"));
}

TEST_F(WrittenChecker, AVisitedSetShowsTheShape) {
  write(kHeap + R"(
    boolean once(N n, java.util.Set<N> seen) { return n == null || seen.add(n) && once(n.left, seen) && once(n.right, seen); }
    boolean valid() { return once(root, new java.util.HashSet<>()) && ok(root, 0); })");
  expect_right_and_wrong();
}

const std::string kProbed = kOrdered + kCut + R"(
  boolean has(N n, int key) { return n != null && (n.key == key || has(key < n.key ? n.left : n.right, key)); }
  boolean lacksSmall() { for (int i = 0; i < 2; i++) if (has(root, i)) return false; return true; }
  boolean valid() { return ordered() && lacksSmall(); }
  public void plant() { if (root == null) root = new N(); })";

TEST_F(WrittenChecker, APassThatCannotBeFoldedPassesOnlyWithinAcceptedBounds) {
  write(kProbed);
  EXPECT_TRUE(ends(briefly("right"), 5, "lacksSmall cannot be folded"));
  const std::string within =
      "--entry right --invariant unfold --unwind 1 --calls 0 --accept k,unwind --k ";
  EXPECT_TRUE(ends(keeps(within + "12"), 5, "which is less than --k 12"));
  const ToolRun accepted = keeps(within + "2");
  EXPECT_TRUE(ends(accepted, 0, "safe within bounds"));
  EXPECT_TRUE(says(accepted, "it keeps ordered,")) << accepted.out;
}

TEST_F(WrittenChecker, AFaultThatOnlyThatPassSeesIsFound) {
  write(kProbed);
  EXPECT_TRUE(ends(briefly("plant", "--accept k,unwind"), 10, "reproduced on a JVM"));
}

TEST_F(WrittenChecker, EachObstacleIsNamedWithItsLine) {
  write(R"(
    int[] bins; double load;
    boolean ok(N n) { if (n != null && bins[0] < 0) return false;
      if (load > 0.5) return false;
      return n == null || ok(n.left); }
    boolean valid() { return ok(root); }
    public void right() {})");
  const ToolRun run = briefly("right", "--max-work 20000");
  EXPECT_TRUE(says(run, "an array at T.java:5")) << run.out;
  EXPECT_TRUE(says(run, "floating-point numbers at T.java:6")) << run.out;
}

TEST_F(WrittenChecker, AnArgumentInAnEarlierStatementOfTheLineExcusesNoThrow) {
  write(kOrdered + R"(
    boolean valid() { return ordered(); }
    public void one(int k) { if (k < 0) return; if (root != null && root.key == 7) throw new IllegalStateException(); }
    public void both(int k) { if (k >= 0 && root != null && root.key == 7) throw new IllegalStateException(); })");
  EXPECT_TRUE(ends(briefly("one"), 10, "IllegalStateException"));
  EXPECT_TRUE(ends(briefly("both", "--accept k,unwind"), 0, "its test reads an argument"));
}

}  // namespace
}  // namespace heapsum::testing::written_checkers_test
