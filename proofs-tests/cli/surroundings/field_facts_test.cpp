// SPDX-License-Identifier: Apache-2.0
// The inferred facts about fields remove invalid inputs. They remove no valid one, and split no flow.
#include "cases.hpp"

namespace heapsum::testing::field_facts_test {
namespace {

using FieldFacts = CopiedCases;

constexpr const char* kDial = R"(class T {
  static class Dial {
    private int at;
    Dial next;
    void turn() { at = (at + 1) % 3; }
  }
  static int one(Dial d, boolean reads) { return reads && d != null ? 1 / d.at : 0; }
  static int first(Dial[] self) { return self == null || self.length == 0 || self[0] == null ? 0 : 1 / self[0].at; }
  static int second(Dial d) { return d == null || d.next == null ? 0 : 1 / d.next.at; }
})";

constexpr const char* kTree = R"(class T {
  final T left, right;
  T(T left, T right) { this.left = left; this.right = right; }
  T swapped() { return new T(right, left); }
  boolean ends() { return (left == null || left.ends()) && (right == null || right.ends()); }
})";

TEST_F(FieldFacts, HoldOfAFieldThatAPathDoesNotRead) {
  // 31 items, times the sum over the lengths n of 31^n arrays, n tails and n + 1 sizes.
  expect("heapsum prob '" + (root() / "examples/invariants/Ring.java").string() +
             "' --entry put --scope '*=1' --range '*=0..30'",
         0, "\n11 262 920 inputs");
}

TEST_F(FieldFacts, HoldOfAnObjectThatAPathDoesNotReach) {
  write("T.java", kDial);
  const std::string prob = "heapsum prob T.java --range at=-5..2 --entry T.";
  // Null or one of three dials, and a boolean.
  expect(prob + "one --scope '*=1' | grep ^failure", 0, " 1/8\n");
  // Null, the empty array, 1 + 3 arrays of one element and 1 + 3 * 3 of two.
  expect(prob + "first --scope '*=1' --max-array-length 2 | grep ^failure", 0, " 3/16\n");
  // Null, 2 * 3 lists of one dial and 3 * 9 of two; 1 + 9 of them fail.
  expect(prob + "second --scope '*=2' | grep ^failure", 0, " 5/17\n");
}

TEST_F(FieldFacts, HoldOfEachDrawnInput) {
  write("T.java", kDial);
  expect(
      "heapsum sample T.java --entry T.second --scope '*=2' --range at=-5..2 --count 50 --format "
      "json"
      " | grep -o '\"at\": [-0-9]*' | cut -c7- | sort -u | xargs echo values",
      0, "values 0 1 2\n");
}

TEST_F(FieldFacts, AreAssumedOnlyAtReadsWithANoteIfTheShapesAreTooMany) {
  write("T.java", kTree);
  expect("heapsum prob T.java --entry swapped --scope T=12 --max-work 100000", 0,
         "only of the fields that a run reads");
}

TEST_F(FieldFacts, LeaveEachAcyclicStructureOfFinalFieldsToBeCounted) {
  write("T.java", kTree);
  // There are 1, 3 and 16 rooted acyclic graphs with one, two and three such nodes.
  expect("heapsum prob T.java --entry swapped --scope T=3", 0, "\n20 inputs");
  expect("heapsum enumerate T.java --assume-method ends --scope T=3 --format json | wc -l", 0,
         "20\n");
}

TEST_F(FieldFacts, SplitNoFlowToRuleOutACycleOfFinalFields) {
  write("T.java", kTree);
  for (const std::string sets : {"listed", "deferred"}) {
    expect("heapsum run T.java --entry swapped -q --sets " + sets, 0,
           "1 complete path (1 returned)");
    expect("heapsum run T.java --entry ends --scope T=2 -q --sets " + sets + " | grep complete", 0,
           "4 complete paths (4 returned)");
  }
}

TEST_F(FieldFacts, AddNothingAboutCyclesOfFinalFieldsToAPathCondition) {
  write("T.java", kTree);
  for (const std::string sets : {"listed", "deferred"}) {
    const ToolRun paths = run("heapsum run T.java --entry ends --k 1 --paths all --sets " + sets);
    EXPECT_TRUE(ends(paths, 0, "when     this.left = null\n           this.right != null\n"));
    for (const char* word : {"unknown(", " fits ", "  where "})
      EXPECT_EQ(paths.out.find(word), std::string::npos) << paths.out;
  }
}

TEST_F(FieldFacts, AddNoDecisionToThePathsOfProb) {
  write("T.java", kTree);
  expect("heapsum prob T.java --entry ends --scope T=1", 0,
         "\n  this.left == null: yes, this.right == null: yes\n");
}

}  // namespace
}  // namespace heapsum::testing::field_facts_test
