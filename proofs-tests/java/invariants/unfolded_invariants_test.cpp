// SPDX-License-Identifier: Apache-2.0
// Which Java invariants unfold, and that a method which breaks one never passes.
#include <string>

#include <fmt/format.h>

#include "../../cli/reading/folder.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::unfolded_invariants_test {
namespace {

class UnfoldedJava : public ::testing::Test {
 protected:
  void SetUp() override { HS_NEEDS_JDK(); }

  /// Checks that a method with this body keeps `ok(root)`.
  ToolRun keeps(const std::string& members, const std::string& body, int levels) {
    folder_.write("T.java", fmt::format(R"(public class T {{
      static class N {{ int key; N left, right; }}
      N root;
      {}
      boolean valid() {{ return ok(root); }}
      public void m() {{ if (root != null && root.left != null) {{ {} }} }}
    }})",
                                        members, body));
    return folder_.run(fmt::format(
        "heapsum check T.java --entry m --assume-method valid --keeps --invariant unfold --k {} "
        "--accept k,unwind --induction off -j 1 --timeout 0 --color never",
        levels));
  }

  InputFolder folder_;
};

TEST_F(UnfoldedJava, BoxedBoundsAndMessagesUnfoldAndAJvmConfirmsAViolation) {
  const std::string ordered = R"(
    boolean ok(N n) { return ok(n, null, null); }
    boolean ok(N n, Integer low, Integer high) {
      if (n == null) return true;
      if (low != null && n.key <= low || high != null && n.key >= high) {
        System.out.println("misplaced: " + n.key);
        return false;
      }
      return ok(n.left, low, n.key) && ok(n.right, n.key, high);
    })";
  EXPECT_TRUE(
      ends(keeps(ordered, "N l = root.left; root.left = l.right; l.right = root; root = l;", 20), 0,
           "every valid input of up to 20 levels"));
  EXPECT_TRUE(
      ends(keeps(ordered, "N l = root.left; root.left = l.left; l.right = root; root = l;", 20), 10,
           "reproduced on a JVM"));
}

TEST_F(UnfoldedJava, ARecursionMayReturnANumberButNoBox) {
  const auto returning = [&](const std::string& type) {
    return keeps(type + R"( max(N n) { if (n.right == null) return n.key; return max(n.right); }
      boolean ok(N n) { return n == null || (n.left == null || max(n.left) < n.key) && ok(n.left); })",
                 "root.key = max(root.left);", 2);
  };
  EXPECT_TRUE(ends(returning("Integer"), 10, "whose result may be a boxed number"));
  const ToolRun plain = returning("int");
  EXPECT_TRUE(ends(plain, 10, "invariant failure"));
  EXPECT_FALSE(says(plain, "not unfolded")) << plain.out;
}

TEST_F(UnfoldedJava, AnInitializerThatFailsMakesTheInvariantFail) {
  const auto storing = [&](const std::string& value) {
    return keeps("static class H { static int zero, q = " + value + R"(;
        static boolean fine() { return true; } }
      boolean ok(N n) { return n == null || (n.key >= 0 || H.fine()) && ok(n.left); })",
                 "root.key = -1;", 2);
  };
  EXPECT_TRUE(ends(storing("1 / zero"), 10, "the invariant ends in an error"));
  EXPECT_TRUE(ends(storing("1"), 0, "every valid input of up to 2 levels"));
}

TEST_F(UnfoldedJava, AnInitializerThatWritesToAnotherClassIsNotSkipped) {
  const std::string flagging = R"(static boolean flag;
    static class H { static { flag = true; } static boolean fine() { return true; } }
    boolean ok(N n) { return n == null || H.fine() && (!flag || n.key >= 0) && ok(n.left); })";
  EXPECT_TRUE(ends(keeps(flagging, "root.key = -1;", 2), 10, "reproduced on a JVM"));
}

TEST_F(UnfoldedJava, AStaticSentinelIsAssumedToBeUnchanged) {
  const std::string ending = R"(static final N NIL = new N();
    boolean ok(N n) { return n == null || n == NIL || n.key >= 0 && ok(n.left); })";
  EXPECT_TRUE(ends(keeps(ending, "root.key = -1;", 2), 10, "assuming the initial NIL.key"));
}

TEST_F(UnfoldedJava, AMethodWithTheNameOfAGeneratedOneIsEvaluated) {
  const std::string named = R"(static boolean constant$1(int k) { return k < 0; }
    boolean ok(N n) { return n == null || !constant$1(n.key) && ok(n.left); })";
  const ToolRun run = keeps(named, "root.key = -1;", 20);
  EXPECT_TRUE(ends(run, 10, "invariant failure"));
  EXPECT_FALSE(says(run, "heapsum was wrong")) << run.out;
}

TEST_F(UnfoldedJava, AStreamOfTheUserMayBeNull) {
  const std::string logging = R"(static java.io.PrintStream log = System.out;
    boolean ok(N n) { if (n == null) return true; if (n.key < 0) log.println("-"); return ok(n.left); })";
  EXPECT_TRUE(ends(keeps(logging, "log = null;", 2), 10, "ends in a null dereference"));
}

}  // namespace
}  // namespace heapsum::testing::unfolded_invariants_test
