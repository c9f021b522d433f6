// SPDX-License-Identifier: Apache-2.0
// The binary search tree with int elements, its invariant assumed [kiasan, table 8.2 and chapter
// 4].
//
// Trees of height < k, k = 1, 2, 3: a = 2, 5, 26 shapes, a_k = 1 + a_{k-1}². At k = 2:
//
//   no node     o     (o) o     o (o)     (o) o (o)        (left) node (right)
//
// An int x is at one of n nodes or in one of n + 1 gaps of a tree of n nodes, so find, insert and
// remove have c = Σ (2n + 1) = 4, 21, 236 cases: the columns BinarySearchTree(I) of tables 9.1 to
// 9.9, alike for lazy, lazier and lazier#. The same here, for lazy and for a summary: repOK looks
// at every node, so what the policies would decide late, repOK has decided by its null checks and
// comparisons. That two fields hold the same node needs no choice either: no key is less than
// itself, so repOK is false there.
#include <string>
#include <vector>

#include <fmt/format.h>

#include "../published.hpp"
#include "../shipped.hpp"

namespace heapsum::testing::kiasan_search_tree_test {
namespace {

std::string tree(const std::string& run) {
  return fmt::format(R"((((class Node ([int key] [Node left] [Node right])
    ((bool rep-ok [bool has-low] [int low] [bool has-high] [int high]
       (and ((not has-low) or (low < (this $ key)))
            ((not has-high) or ((this $ key) < high))
            (((this $ left) = null) or ((this $ left) @ rep-ok has-low low true (this $ key)))
            (((this $ right) = null) or
             ((this $ right) @ rep-ok true (this $ key) has-high high))))))
   (class Tree ([Node root])
    ((bool rep-ok
       (((this $ root) = null) or ((this $ root) @ rep-ok false 0 false 0)))
     (bool find [int x] [Node at]
       (if (at = null) false
        else (if (x < (at $ key)) (this @ find x (at $ left))
        else (if ((at $ key) < x) (this @ find x (at $ right)) else true))))
     (Node insert [int x] [Node at]
       (if (at = null)
         (var Node fresh := (new Node) in (begin (fresh $ key := x) fresh))
        else (begin
         (if (x < (at $ key)) (at $ left := (this @ insert x (at $ left)))
          else (if ((at $ key) < x) (at $ right := (this @ insert x (at $ right))) else null))
         at)))
     (Node find-max [Node at]
       (if ((at $ right) = null) at else (this @ find-max (at $ right))))
     {})))
   (Tree run)))",
                     run);
}

const char* const kPre = "(bool run (assume (this @ rep-ok)))";
const char* const kFind =
    "(bool run [int x] (begin (assume (this @ rep-ok)) (this @ find x (this $ root))))";
const char* const kInsert = R"((bool run [int x] (begin (assume (this @ rep-ok))
    (this $ root := (this @ insert x (this $ root))) true)))";
const char* const kInsertKeeps = R"((bool run [int x] (begin (assume (this @ rep-ok))
    (this $ root := (this @ insert x (this $ root))) (assert (this @ rep-ok)))))";
const char* const kFindMax = R"((Node run (begin (assume (this @ rep-ok))
    (if ((this $ root) = null) null else (this @ find-max (this $ root))))))";
const char* const kAssertInvariant = "(bool run (assert (this @ rep-ok)))";

/// Trees of height < k; the insertion and the second repOK go one deeper.
Bounds height_below(std::uint32_t k) { return {.k = k, .unwind = k + 2, .scope = {}}; }

std::vector<PathCounts> counts(const char* run, std::uint32_t most_k) {
  std::vector<PathCounts> all;
  for (std::uint32_t k = 1; k <= most_k; ++k)
    all.push_back(complete_paths(loaded(tree(run)), height_below(k)));
  return all;
}

std::vector<PathCounts> alike(const std::vector<std::uint64_t>& published) {
  std::vector<PathCounts> all;
  for (const std::uint64_t n : published) all.push_back({n, n});
  return all;
}

TEST(KiasanSearchTree, HasOnePathAShapeBeforeTheCall) {
  EXPECT_EQ(counts(kPre, 3), alike({2, 5, 26}));
}

TEST(KiasanSearchTree, FindHasOnePathAShapeAndPlace) {
  EXPECT_EQ(counts(kFind, 3), alike({4, 21, 236}));
}

TEST(KiasanSearchTree, InsertHasOnePathAShapeAndPlace) {
  EXPECT_EQ(counts(kInsert, 3), alike({4, 21, 236}));
}

TEST(KiasanSearchTree, InsertKeepsTheInvariant) {
  EXPECT_EQ(counts(kInsertKeeps, 2), alike({4, 21}));
  for (const PolicyName policy : {PolicyName::lazy, PolicyName::summary}) {
    const Explored e = explored(loaded(tree(kInsertKeeps)), as_shipped(policy), height_below(2));
    EXPECT_EQ(e.result.count(semantics::OutcomeKind::assertion_failure), 0U);
  }
}

TEST(KiasanSearchTree, FindMaxHasOnePathAShape) {
  EXPECT_EQ(counts(kFindMax, 3), alike({2, 5, 26}));
}

// The paper asserts the invariant on an unconstrained input [ehs 2016, table 1, BinarySearchTree]:
// lazy 6, 43, 515 paths and summaries 6, 33, 328 for k = 1, 2, 3. Its program is not printed. Ours
// has fewer of both, and fewer flows than lazy paths from the same k on. By hand at k = 1: no root;
// a root whose left is itself, or whose right is, which breaks the order; a leaf: 4.
TEST(KiasanSearchTree, TheAssertedInvariantHasFewerFlowsThanLazyPathsFromK2On) {
  EXPECT_EQ(counts(kAssertInvariant, 3), (std::vector<PathCounts>{{4, 4}, {26, 17}, {305, 118}}));
}

TEST(KiasanSearchTree, IsExact) {
  for (const char* run : {kPre, kFind, kInsert, kFindMax, kAssertInvariant})
    for (std::uint32_t k = 0; k <= 2; ++k) {
      SCOPED_TRACE(fmt::format("{} k={}", run, k));
      expect_exact(loaded(tree(run)), height_below(k));
    }
}

}  // namespace
}  // namespace heapsum::testing::kiasan_search_tree_test
