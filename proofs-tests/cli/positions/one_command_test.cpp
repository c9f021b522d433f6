// SPDX-License-Identifier: Apache-2.0
// `check FILE --keeps` without a further option: the checker, the calls that break it, and the table.
#include <fstream>
#include <sstream>

#include <heapsum/base/split.hpp>

#include "../ownership/outputs.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::one_command_test {
namespace {

ToolRun of_file(const std::string& name, const std::string& text, const std::string& options = "") {
  const InputFolder folder;
  folder.write(name + ".java", text);
  return folder.run("unset HEAPSUM_SECOND_OPINION; heapsum check " + name +
                    ".java --keeps -j 1 --timeout 0 " + options);
}

ToolRun of_counter(const std::string& members, const std::string& options = "") {
  return of_file("C", "public final class C { private int n;\n" + members + "\n}\n", options);
}

constexpr const char* kRaise = "public void raise() { if (n < 9) n++; }";

TEST(OneCommand, TakesTheOneCheckerAndNamesIt) {
  HS_NEEDS_JDK();
  EXPECT_TRUE(gives(of_counter(std::string(kRaise) + "boolean repOK() { return n >= 0; }"), 0,
                    "The invariant is C.repOK"));
}

TEST(OneCommand, AVoidCheckerHoldsIfItReturns) {
  HS_NEEDS_JDK();
  const std::string checker = "private void checkRep() { assert n <= 9; }";
  EXPECT_TRUE(gives(of_counter(checker + kRaise), 0, "C.raise safe"));
  EXPECT_TRUE(gives(of_counter(checker + "public void raise() { n++; }"), 10, "invariant failure"));
}

TEST(OneCommand, RefusesNoCheckerSeveralAndOneThatCannotFail) {
  HS_NEEDS_JDK();
  EXPECT_TRUE(gives(of_counter("boolean isSane() { return n >= 0; }"), 2, "such as C.isSane"));
  EXPECT_TRUE(
      gives(of_counter("boolean repOK() { return n > 0; } boolean valid() { return n < 9; }"), 2,
            "several methods may be the checker: C.repOK, C.valid"));
  EXPECT_TRUE(gives(of_counter("void checkRep() {}"), 2, "the checker C.checkRep cannot fail"));
}

TEST(OneCommand, ShowsABreakAsCalls) {
  HS_NEEDS_JDK();
  const ToolRun run =
      of_counter("boolean repOK() { return n < 2; } public void raise() { if (n >= 0) n++; }");
  EXPECT_TRUE(gives(run, 10, "raise(); c.raise();"));
  EXPECT_TRUE(gives(run, 10, "C.raise broken"));
}

TEST(OneCommand, TellsAWeakCheckerFromABug) {
  HS_NEEDS_JDK();
  EXPECT_TRUE(gives(of_counter("private int step; boolean repOK() { return n >= 0; }"
                               "public void reset() { n = step; }"),
                    10, "the checker is too weak"));
}

TEST(OneCommand, CallsARefusalNoViolation) {
  HS_NEEDS_JDK();
  const ToolRun run = of_counter(
      "boolean repOK() { return n >= 0; }"
      "public void set(int to) { if (to < 0) throw new IllegalArgumentException(); n = to; }");
  EXPECT_TRUE(gives(run, 0, "C.set every size every size"));
  EXPECT_TRUE(gives(run, 0, "refusal"));
  EXPECT_FALSE(says(run, "violation")) << run.out;
}

TEST(OneCommand, ADocumentedThrowExcusesNoOtherClass) {
  HS_NEEDS_JDK();
  const auto of_body = [](const std::string& body) {
    return of_counter(
        "boolean repOK() { return n >= 0; } public void set(int to) { if (to >= 0) n = to; }"
        "RuntimeException why() { return n < 5000 ? new IllegalStateException() : new "
        "ArithmeticException(); } RuntimeException odd() { return new IllegalStateException(); }"
        "public void f() throws IllegalStateException { " +
            body + " }",
        "--entry f");
  };
  const std::string other = "may also throw ArithmeticException";
  EXPECT_TRUE(gives(of_body("if (n % 2 == 0) throw n <= 50 ? new IllegalStateException() : new "
                            "ArithmeticException();"),
                    5, other));
  EXPECT_TRUE(
      gives(of_body("int i = 0; while (i < n) i++; if (n % 2 == 0) throw why();"), 5, other));
  EXPECT_TRUE(gives(of_body("if (n % 2 == 1) throw odd();"), 0, "it is documented"));
  EXPECT_TRUE(
      gives(of_body("if (n % 2 == 1) throw new IllegalStateException();"), 0, "it is documented"));
}

TEST(OneCommand, TheLengthOfAnArraySaysWhetherItIsAsNew) {
  HS_NEEDS_JDK();
  const auto of_test = [](const std::string& test) {
    return of_counter(
        "private int[] a = {}; boolean repOK() { return a != null; }"
        "public void add() { a = java.util.Arrays.copyOf(a, a.length + 1); }"
        "public int f() { if (" +
            test + ") throw new IllegalStateException(); return a[0]; }",
        "--entry f");
  };
  EXPECT_TRUE(gives(of_test("a.length == 0"), 0, "only on an empty structure"));
  EXPECT_TRUE(
      gives(of_test("a.length % 64 == 0"), 10, "also throws on a structure that is not empty"));
}

TEST(OneCommand, ACheckerMayMarkNodesButNotRememberItsAnswer) {
  HS_NEEDS_JDK();
  const auto of_checker = [](const std::string& body) {
    return of_counter(
        "private boolean flag; boolean repOK() { " + body + " } public void lower() { n--; }",
        "--replay off --calls 0 --entry lower");
  };
  const std::string doubt = "the invariant writes flag";
  EXPECT_TRUE(gives(of_checker("if (flag) return true; flag = n >= 0; return flag;"), 5, doubt));
  EXPECT_TRUE(gives(of_checker("if (flag) return true; flag = true; return n >= 0;"), 5, doubt));
  EXPECT_TRUE(gives(of_checker("if (flag) return false; flag = true; flag = false; return true;"),
                    0, "C.lower safe"));
}

TEST(OneCommand, AMarkMayNotCarryAValueFromOneRunOfTheCheckerToTheNext) {
  HS_NEEDS_JDK();
  const auto of_checker = [](const std::string& body) {
    return of_counter("private boolean flag = true; boolean repOK() { " + body +
                          " } public void flip() { n = ~n; }",
                      "--replay off --calls 0");
  };
  const std::string doubt = "the invariant writes flag";
  EXPECT_TRUE(gives(of_checker("if (!flag) return true; flag = false; return n >= 0;"), 5, doubt));
  EXPECT_TRUE(gives(of_checker("if (n < 0) return !flag; flag = false; return true;"), 5, doubt));
  EXPECT_TRUE(gives(of_checker("flag = false; if (n < 0) flag = true; return flag == n < 0;"), 0,
                    "C.flip safe"));
}

TEST(OneCommand, ACheckerMayCountItsCallsIfTheCountDecidesNothing) {
  HS_NEEDS_JDK();
  const auto of_test = [](const std::string& test) {
    return of_counter(
        "private int checks; boolean repOK() { checks++; return " + test + "; }" + kRaise,
        "--replay off --calls 0");
  };
  EXPECT_TRUE(gives(of_test("n >= 0"), 0, "C.raise safe"));
  EXPECT_TRUE(gives(of_test("n >= 0 || checks > 1"), 5, "the invariant writes checks"));
}

TEST(OneCommand, OneThrowMayHaveTwoClassesIfBothAreDocumented) {
  HS_NEEDS_JDK();
  const auto of_clause = [](const std::string& classes) {
    return of_counter("boolean repOK() { return n >= 0; } public void test() throws " + classes +
                          " { if (n > 3) throw n > 50 ? new ArithmeticException() : new "
                          "IllegalStateException(); }",
                      "--replay off --calls 0");
  };
  EXPECT_TRUE(gives(of_clause("IllegalStateException, ArithmeticException"), 0, "C.test safe"));
  EXPECT_NE(of_clause("IllegalStateException").exit_code, 0);
  EXPECT_NE(of_clause("ArithmeticException").exit_code, 0);
}

TEST(OneCommand, AMethodMayWriteAFieldOfTheSentinelThatTheCheckerReadsOnlyInNodes) {
  HS_NEEDS_JDK();
  const auto of_empty = [](const std::string& test) {
    return of_counter(
        "static class Node { Node kid, up; } static final Node NIL = new Node();"
        "Node root = NIL; boolean repOK() { return root != null && (root == NIL ? " +
            test +
            " : root.up == NIL && root.kid == NIL); } public void drop() { if (root "
            "!= NIL) { Node k = root.kid; k.up = root.up; root = k; } }",
        "--replay off --calls 0 --entry drop");
  };
  EXPECT_TRUE(gives(of_empty("true"), 0, "C.drop safe"));
  EXPECT_TRUE(gives(of_empty("n == 0 || root.up != root"), 10, "invariant failure"));
}

std::string with_line_breaks(const std::string& text) {
  return std::regex_replace(text, std::regex(R"(\\n)"), "\n");
}

/// The parameter is a class of `bench/containers`.
class PlantedInContainer : public ::testing::TestWithParam<std::string> {};

TEST_P(PlantedInContainer, EachFaultIsFound) {
  HS_NEEDS_JDK();
  const std::filesystem::path folder = root() / "proofs-tests/bench/containers";
  std::ifstream faults(folder / "faults.tsv");
  std::size_t planted = 0;
  for (std::string line; std::getline(faults, line);) {
    const std::vector<std::string> row = split_at(line, "\t");
    if (!row.at(0).ends_with("/" + GetParam())) continue;
    ++planted;
    std::ostringstream correct;
    correct << std::ifstream(folder / (row[0] + ".java")).rdbuf();
    std::string text = correct.str();
    const std::string old = with_line_breaks(row.at(1));
    text.replace(text.find(old), old.size(), row.size() > 2 ? with_line_breaks(row[2]) : "");
    EXPECT_TRUE(gives(of_file(GetParam(), text, "--max-work 2000000"), 10, "invariant failure"))
        << line;
  }
  EXPECT_EQ(planted, 3U);
}

INSTANTIATE_TEST_SUITE_P(Kinds, PlantedInContainer,
                         ::testing::Values("ChainedMap", "GrowingStack", "RingBuffer", "SizedTree",
                                           "SortedChain", "TailQueue", "DigitTrie", "MinHeap",
                                           "RecentCache", "Roster", "SentinelDeque", "SortedSet"),
                         [](const auto& one) { return one.param; });

}  // namespace
}  // namespace heapsum::testing::one_command_test
