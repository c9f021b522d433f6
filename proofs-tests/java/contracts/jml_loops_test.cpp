// SPDX-License-Identifier: Apache-2.0
// JML in method bodies: it keeps the program, it is asserted in bounded runs, and induction proves loops from it.
#include <algorithm>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "verdicts.hpp"

namespace heapsum::testing::jml_loops_test {
namespace {

TEST(JmlLoops, SpecificationsAreAssertedAtEachHead) {
  HS_NEEDS_JDK();
  expect_named_verdicts(checked_within_bounds(R"(class T {
  static void exitWrong() { /*@ loop_invariant i < 2; @*/ for (int i = 0; i < 2; i++) continue; }
  static void eachWrong(int[] a) { /*@ maintaining \count < 2; @*/ for (int x : a) if (a.length > 2) return; }
  static void leaves(int[] a) { int n = 0; /*@ maintaining n == 0; @*/ for (int x : a) { n++; break; } }
  static void doWrong() { int n = 0; /*@ maintaining n == 0; @*/ do n++; while (n < 2); }
  static void stuckWrong() { int n = 2, m = 2; /*@ decreases m; @*/ while (n > 0) n--; }
  static void belowWrong() { int n = 0; /*@ decreases n; @*/ while (n > -2) n--; }
  static void writesWrong() { int n = 0; /*@ loop_writes \nothing; @*/ for (int i = 0; i < 2; i++) n++; }
  static void writesOpen(int[] a) { /*@ loop_writes i; @*/ for (int i = 0; i < a.length; i++) a[i] = 0; }
  static int branchWrong(int n) { if (n < 0) /*@ assert n != 0; @*/ n = 1; return 1 / n; }
})"),
                        9);
}

TEST(JmlLoops, AFrameInTheSpellingOfKeyLeavesOutLocalVariablesButNoField) {
  HS_NEEDS_JDK();
  expect_named_verdicts(checked_within_bounds(R"(class T {
  int total;
  void local() { int n = 0; /*@ maintaining true; assignable \nothing; @*/ while (n < 2) n++; }
  void parameter(int n) { n = 0; /*@ maintaining true; modifies total; @*/ while (n < 2) total = n++; }
  void fieldWrong() { int n = 0; /*@ maintaining true; assignable \nothing; @*/ while (n < 2) { n++; total++; } }
  void hiddenOpen() { int total = 0; /*@ maintaining true; assignable \nothing; @*/ while (total < 2) this.total = total++; }
})"),
                        4);
}

TEST(JmlLoops, WithAllClausesTrueTheWovenClassPrintsWhatThePlainOneDoes) {
  HS_NEEDS_JDK();
  const std::vector<std::string> shapes{
      "if (n % 2 == 0) @ S",
      "if (n % 2 == 0) @ S else @ S",
      "if (n > 0) @ if (n > 2) @ S else @ S",
      "if (n > 1) @ try { S } finally { @ t++; } else t--;",
      "# while (n-- > 0) @ S",
      "if (n > 1) # for (int i = 0; i < n; i++) @ S else t = 5;",
      "# do @ if (n == 2) continue; else @ S while (--n > 0);",
      ("# o: for (int i = 0; i < 3; i++) # for (int x : new int[n]) { if (i == 1) continue o; if "
       "(t "
       "> 99) break; S }"),
      ("o: # for (int x : new int[] {1, 2, 3}) { switch (n) { case 1: @ break; case 2: break o; "
       "default: S } S }"),
      "# for (;;) { if (n++ > 2) break; S }",
      "switch (n) { case 0: @ S case 1: @ S break; @ default: S }"};
  std::string source = "public class T {\n", calls;
  for (std::size_t i = 0; i < shapes.size(); ++i) {
    std::string body;
    for (const char c : shapes[i])
      body += c == '@'   ? "//@ assert t == t;\n"
              : c == '#' ? "/*@ loop_invariant \\count >= 0; @*/"
              : c == 'S' ? fmt::format("t = 3 * t + {};", body.size())
                         : std::string(1, c);
    source += fmt::format("static int m{}(int n) {{ int t = 1; {} return t; }}\n", i, body);
    calls += fmt::format("System.out.println(m{}(n));", i);
  }
  const ScratchFolder folder;
  folder.write("T.java", source +
                             "public static void main(String[] a) { for (int n = 0; n < 4; n++) {" +
                             calls + "} } }");
  const std::string there = "cd " + folder.path("") + " && ";
  const ToolRun plain = shell(there + jdk_tool("java") + " -ea T.java");
  const ToolRun woven =
      shell(there + "heapsum weave T.java -o w >&2 && " + jdk_tool("java") + " -ea -cp w T");
  EXPECT_EQ(std::ranges::count(plain.out, '\n'), 4 * std::ssize(shapes)) << plain.err;
  EXPECT_EQ(woven.out, plain.out) << woven.err;
}

std::string proved_with(const std::vector<std::pair<std::string, std::string>>& changes) {
  std::string text = content((root() / "examples/contracts/Proved.java").string());
  text.replace(text.find("public class"), 7, "");
  for (const auto& [from, to] : changes) text.replace(text.find(from), from.size(), to);
  return text;
}

TEST(JmlLoops, AWrongInvariantIsAViolationThatNamesIt) {
  HS_NEEDS_JDK();
  const std::vector<std::pair<std::string, std::string>> changes{
      {"0 <= k < low; a[k] < key", "0 <= k < low; a[k] > key"},
      {"0 <= at <= n", "1 <= at <= n"},
      {"0 <= k < i; a[k] <= most", "0 <= k < i; a[k] < most"},
      {"i <= k <= j; a[k] == \\old(a[k])", "0 <= k <= j; a[k] == \\old(a[k])"},
      {"sum == (\\sum int k; 0 <= k < i;", "sum == (\\sum int k; 1 <= k < i;"}};
  const auto found =
      checked_java(proved_with(changes), {"--bounds", "fixed", "--induction", "off"});
  for (const auto& [from, to] : changes)
    EXPECT_TRUE(std::ranges::any_of(found["defects"], [&, &clause = to](const nlohmann::json& d) {
      const std::string text = d["where"]["text"];
      return text.starts_with("loop_invariant") && text.contains(clause);
    })) << to;
}

TEST(JmlLoops, AFaultBeyondTheBoundsIsNotProvedAway) {
  HS_NEEDS_JDK();
  const auto found = checked_java(
      proved_with(
          {{"low = middle + 1;", "low = middle + (middle == 70 && high > 71 ? 2 : 1);"},
           {"a[at] = larger;", "a[at] = at == 70 ? 0 : larger;"},
           {"if (a[i] > most)", "if (i == 70) a[0] = a[0] ^ 1; else if (a[i] > most)"},
           {"    //@ loop_writes most;\n", ""},
           {"public static /*@ pure @*/ int largest", "//@ assigns \\nothing;\nstatic int largest"},
           {"a[j--] = first;", "a[j--] = i == 70 ? 0 : first;"},
           {"sum += a[i];", "sum += i == 70 ? 0 : a[i];"}}),
      {"--bounds", "fixed"});
  ASSERT_EQ(found["methods"].size(), 5U);
  for (const nlohmann::json& m : found["methods"])
    EXPECT_EQ(m["verdict"], "inconclusive") << m.dump(1);
  for (const nlohmann::json& p : found["properties"])
    if (p["where"]["text"] == "assignable \\nothing" && p["kind"] == "frame failure") {
      EXPECT_EQ(p["standing"], "open");
    }
}

TEST(JmlLoops, AFrameOfElementsIsProvedOnlyIfNoIterationWritesAnother) {
  HS_NEEDS_JDK();
  const std::string source = R"(class T {
  //@ requires a != null && 0 < k && k < a.length;
  //@ assignable a[0], a[k];
  static void fixed(int[] a, int k, int n) { for (int i = 0; i < n; i++) { a[0]++; a[k] = i; } }
  //@ requires a != null && a.length > 1;
  //@ assignable a[0];
  static void movingOpen(int[] a, int n) { for (int i = 0; i < n; i++) a[i / 1000 & 1]++; }
  //@ requires a != null && a.length > 1;
  //@ assignable a[0];
  static void lateOpen(int[] a, int n) { for (int i = 0; i < n; i++) { a[0]++; if (i == 1000) a[1]++; } }
  //@ requires a != null && a.length > 1 && a[0] == 0;
  //@ assignable a[0];
  static void indirectOpen(int[] a, int n) { for (int i = 0; i < n; i++) a[a[0] / 1000 & 1]++; }
})";
  expect_named_verdicts(checked_java(source, {"--bounds", "fixed"}), 4);
}

TEST(JmlLoops, EachRuleProvesAMethodAndNotItsFaultyTwin) {
  HS_NEEDS_JDK();
  const std::string source = content((root() / "proofs-tests/java/prover/Clauses.java").string());
  expect_named_verdicts(checked_java(source, {"--bounds", "fixed"}), 26);
}

}  // namespace
}  // namespace heapsum::testing::jml_loops_test
