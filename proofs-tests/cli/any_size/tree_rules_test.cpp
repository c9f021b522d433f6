// SPDX-License-Identifier: Apache-2.0
// Each rule of the proof for trees of every size, on a correct method and on its faulty twin.
#include <fmt/format.h>

#include "proofs.hpp"

namespace heapsum::testing::tree_rules_test {
namespace {

using namespace any_size;
using unfolding::kCounted;
using unfolding::kLinked;
using unfolding::kOrdered;

ToolRun proof_of(const std::string& methods, const Words& more = {}) {
  const ScratchFile file(unfolding::tree_with(methods));
  return by_proof_alone(file.name(), "test", "valid", more);
}

/// An insertion that runs this for a new node, and this on the way back from a left child.
std::string insertion(const std::string& at_leaf = "null", const std::string& after_left = "null") {
  return fmt::format(R"((Node put [Node n] [int key]
       (if (n = null) (var Node leaf := (new Node) in (begin (leaf $ key := key) {} leaf))
         else (begin (if (key < (n $ key)) (begin (n $ left := (this @ put (n $ left) key)) {} n)
                       else (if (key > (n $ key)) (n $ right := (this @ put (n $ right) key)) else n)) n)))
     (Node test [int key] (this $ root := (this @ put (this $ root) key))))",
                     at_leaf, after_left);
}

/// A loop that finds the place of a key, and links a new node there if this test holds of its parent.
std::string descent(const std::string& goes_left) {
  return fmt::format(
      R"((Node test [int key] (var Node at := (this $ root) in (var Node last := null in (begin
       (while ((at != null) and (key != (at $ key)))
         (begin (last := at) (at := (if (key < (at $ key)) (at $ left) else (at $ right)))))
       (if (at != null) null else (var Node leaf := (new Node) in (begin
         (leaf $ key := key) (this $ count := ((this $ count) + 1))
         (if (last = null) (this $ root := leaf) else (if {} (last $ left := leaf) else (last $ right := leaf)))))))))))",
      goes_left);
}

TEST(TreesMeasure, ACounterOfTheHolderMustFollowTheNodes) {
  const ToolRun counting = proof_of(kCounted + insertion("(this $ count := ((this $ count) + 1))"));
  EXPECT_TRUE(is_proved(counting));
  EXPECT_TRUE(says(counting, "no tree ever has more than 2^28 nodes")) << counting.out;
  EXPECT_TRUE(
      stays_open(proof_of(kCounted + insertion()), "the invariant may not hold afterwards"));
}

TEST(TreesMeasure, TheBoundOnNodesIsNamedOnlyWhereItIsNeeded) {
  const ToolRun run = proof_of(kOrdered + insertion());
  EXPECT_TRUE(is_proved(run));
  EXPECT_FALSE(says(run, "2^28")) << run.out;
}

TEST(TreesMeasure, APassThatIsSwitchedOffSaysNothingOfSubtrees) {
  const std::string flagged =
      R"((bool plain [Node n] ((n = null) or (and (not (n $ red)) (this @ plain (n $ left)) (this @ plain (n $ right)))))
     (bool valid ((this @ is-ordered) and (((this $ count) = 0) or (this @ plain (this $ root))))))";
  EXPECT_TRUE(stays_open(proof_of(flagged + insertion()), "may skip one of its passes"));
}

TEST(TreesMarker, APassMustHandItsMarkerUpFromEachChild) {
  const auto counting = [](const std::string& fails) {
    return fmt::format(R"((int nodes [Node n] [long low] [long high]
       (if (n = null) 0 else (if (((n $ key) <= low) or (high <= (n $ key))) -1 else
         (var int l := (this @ nodes (n $ left) low (n $ key)) in (var int r := (this @ nodes (n $ right) (n $ key) high) in
           (if {} -1 else ((l + r) + 1)))))))
     (bool valid ((this @ nodes (this $ root) -4294967296L 4294967296L) != -1)))",
                       fails);
  };
  const std::string whole = counting("((l = -1) or (r = -1))");
  EXPECT_TRUE(is_proved(proof_of(whole + insertion())));
  EXPECT_TRUE(stays_open(proof_of(whole + insertion("(leaf $ key := 0)")), "no summary was found"));
  EXPECT_TRUE(stays_open(proof_of(counting("(l = -1)") + insertion()), "visits each node"));
}

TEST(TreesFrame, AFieldOfAnotherObjectMayBeWrittenAndThenHasAnyValue) {
  const auto weighing = [](const std::string& after) {
    return kOrdered +
           insertion(fmt::format(
               "(var Item i := (if ((this $ mark) = null) null else ((this $ mark) $ item)) in "
               "(if ((i = null) or ((i $ weight) != key)) null else (begin (i $ weight := 0) {} "
               "null)))",
               after));
  };
  EXPECT_TRUE(is_proved(proof_of(weighing("null"))));
  EXPECT_TRUE(
      stays_open(proof_of(weighing("(leaf $ key := (i $ weight))")), "no summary was found"));
}

TEST(TreesSeparate, ParentsExcludeSharingOnlyIfSiblingsDiffer) {
  const std::string mirror = R"((bool mirror [Node n] ((n = null) or (var Node l := (n $ left) in
       (begin (n $ left := (n $ right)) (n $ right := l) (this @ mirror (n $ left)) (this @ mirror (n $ right))))))
     (bool test (this @ mirror (this $ root))))";
  EXPECT_TRUE(is_proved(proof_of(kLinked + mirror)));
  const std::string weak =
      R"((bool linked [Node n] [Node up] ((n = null) or (and ((n $ up) = up) (this @ linked (n $ left) n) (this @ linked (n $ right) n))))
     (bool valid (this @ linked (this $ root) null)))";
  EXPECT_TRUE(stays_open(proof_of(weak + mirror), "may admit shared subtrees"));
}

TEST(TreesOwn, ASubtreeMayNotHangInTwoPlaces) {
  EXPECT_TRUE(is_proved(proof_of(kOrdered + insertion("null", "(n $ right := null)"))));
  EXPECT_TRUE(stays_open(proof_of(kOrdered + insertion("null", "(n $ right := (n $ left))")),
                         "a node may be shared"));
}

TEST(TreesClaim, AFoundNodeIsWrittenOnlyOnceItHasLeftTheTree) {
  const auto raising = [](const std::string& rest) {
    return kOrdered +
           fmt::format(
               R"((Node least [Node n] (if ((n $ left) = null) n else (this @ least (n $ left))))
     (Node cut [Node n] (if ((n $ left) = null) (n $ right) else (begin (n $ left := (this @ cut (n $ left))) n)))
     (Node test (var Node r := (this $ root) in (if (r = null) null else (var Node low := (this @ least r) in
       (begin (low $ right := {}) (low $ left := null) (this $ root := low)))))))",
               rest);
  };
  EXPECT_TRUE(is_proved(proof_of(raising("(this @ cut r)"))));
  EXPECT_TRUE(stays_open(proof_of(raising("r")), "may still lie in the tree"));
}

TEST(TreesCall, EachRecursiveCallMustGetFewerNodes) {
  const auto walking = [](const std::string& next) {
    return kOrdered +
           fmt::format(
               R"((bool walk [Node n] ((n = null) or (this @ walk (if ((n $ key) = 77) {} else (n $ left)))))
     (bool test (this @ walk (this $ root))))",
               next);
  };
  EXPECT_TRUE(is_proved(proof_of(walking("(n $ right)"))));
  EXPECT_TRUE(stays_open(proof_of(walking("n")), "the recursion may not end"));
}

TEST(TreesLoop, EachIterationMustLowerItsRank) {
  const auto walking = [](const std::string& next) {
    return kOrdered + fmt::format(R"((bool test (var Node n := (this $ root) in
       (while (n != null) (n := (if ((n $ key) = 77) {} else (n $ left)))))))",
                                  next);
  };
  EXPECT_TRUE(is_proved(proof_of(walking("(n $ right)"))));
  EXPECT_TRUE(stays_open(proof_of(walking("n")), "the loop may not end"));
}

TEST(TreesContext, ANodeThatALoopLinksInMustFitTheNodesAboveIt) {
  EXPECT_TRUE(is_proved(proof_of(kCounted + descent("(key < (last $ key))"))));
  EXPECT_TRUE(
      stays_open(proof_of(kCounted + descent("((last $ left) = null)")), "no summary was found"));
}

TEST(TreesBalance, ARecursionFitsTheStackOnlyIfTheHeightIsLogarithmic) {
  const auto with_stack = [](const std::string& invariant) {
    std::string text = unfolding::tree_with(invariant + R"(
     (Node least [Node n] (if ((n = null) or ((n $ left) = null)) n else (this @ least (n $ left))))
     (Node test (this @ least (this $ root))))");
    const ScratchFile file(text.insert(text.size() - 2, " :stack 10000"));
    return by_proof_alone(file.name(), "test");
  };
  const auto with_heights = [](const std::string& test) {
    return fmt::format(
        R"((bool high [Node n] ((n = null) or (var int l := (this @ size-of (n $ left)) in
       (var int r := (this @ size-of (n $ right)) in (and (this @ high (n $ left)) (this @ high (n $ right))
         ((n $ size) = ((if (l < r) r else l) + 1)) {})))))
     (bool valid ((this @ is-ordered) and (this @ high (this $ root)))))",
        test);
  };
  EXPECT_TRUE(is_proved(with_stack(with_heights("(l <= (r + 1)) (r <= (l + 1))"))));
  for (const std::string& unbalanced : {kOrdered, with_heights("(r <= (l + 1))")}) {
    const ToolRun run = with_stack(unbalanced);
    EXPECT_EQ(run.exit_code, 5);
    EXPECT_TRUE(says(run, "its recursion may grow with each node")) << run.out << run.err;
  }
}

TEST(TreesLearn, AVerboseReportHasTheSummaryInTheWordsOfTheSource) {
  const ToolRun run = proof_of(kOrdered + insertion(), {"-v"});
  EXPECT_TRUE(
      says(run, "put calls itself; each call gets fewer nodes\n      before     valid(n)\n"))
      << run.out;
  EXPECT_TRUE(says(run, " valid(result)\n")) << run.out;
}

TEST(TreesLearn, AFaultThatNeedsARareKeyStaysOpenAndIsNoCounterexample) {
  EXPECT_TRUE(
      stays_open(proof_of(kOrdered + insertion("(if (key = 1000) (leaf $ key := 0) else 0)")),
                 "no summary was found"));
}

}  // namespace
}  // namespace heapsum::testing::tree_rules_test
