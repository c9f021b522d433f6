// SPDX-License-Identifier: Apache-2.0
// Kiasan's programs with keys that are objects, or lists that are merged [kiasan, tables 9.1 to 9.9],
// as programs of ours, examples/papers. What the comparator looks at stands for what each mode
// knows: the headers of kiasan-bst and kiasan-avl explain it.
//
//   BinarySearchTree.insert, remove   lazy 13, 112, 2161; lazier 12, 94, 1668; lazier# 4, 21, 236
//   AvlTree.find                      lazy 5, 29, 275;    lazier and lazier# 4, 21, 190
//   LL(I).merge                       lazier# 1, 5, 19;   lazier 1, 6, 30
//   TreeMap(I).get                    lazier# 4, 28, 331
//   StackLi                           push lazy and lazier 4, 6, 8, lazier# 2, 3, 4; pop 2, 3, 4
//   Sort(I)                           insertion 1, 3, 9, 33 and Shell 1, 3, 9 in all modes; abs 2
#include <string>
#include <vector>

#include "../experiments.hpp"
#include "../shipped.hpp"

namespace heapsum::testing::kiasan_experiments_test {
namespace {

using Counts = std::vector<std::uint64_t>;

/// Trees of so many levels, each node with an element.
Bounds with_elements(std::uint32_t k) { return {.k = k + 1, .unwind = k, .scope = {}}; }

Counts counts(const char* file, const std::string& entry, PolicyName policy, std::uint32_t most_k) {
  Counts all;
  for (std::uint32_t k = 1; k <= most_k; ++k)
    all.push_back(paths(experiment(file, entry), policy, with_elements(k)));
  return all;
}

// Published for find are more paths than for insert, which does the same up to there. The excess is one path for each node above an
// element, in each case where the key is that very element: one case in lazier, n + 1 in lazy. Such an input takes one path.
TEST(KiasanBst, PublishedFindHasAPathMoreForEachNodeAboveTheKeyItself) {
  struct Shape {
    std::uint64_t nodes, depths;
  };
  std::vector<Shape> trees{{0, 0}};
  Counts lazier = counts("kiasan-bst", "Tree.find-seeing-null", PolicyName::lazier, 3);
  Counts lazy = counts("kiasan-bst", "Tree.find-seeing-objects", PolicyName::lazy, 3);
  for (std::size_t k = 0; k < 3; ++k) {
    const std::vector<Shape> lower = std::exchange(trees, {{0, 0}});
    for (const Shape& l : lower)
      for (const Shape& r : lower)
        trees.push_back({l.nodes + r.nodes + 1, l.depths + r.depths + l.nodes + r.nodes});
    for (const Shape& t : trees) {
      lazier[k] += t.depths;
      lazy[k] += t.depths * (t.nodes + 1);
    }
  }
  EXPECT_EQ(lazier, (Counts{12, 98, 1788}));
  EXPECT_EQ(lazy, (Counts{13, 126, 2873}));
}

TEST(KiasanBst, HasThePublishedCountsWhereTheComparatorSeesWhatTheModeKnows) {
  for (const std::string method : {"insert", "find", "remove"}) {
    EXPECT_EQ(counts("kiasan-bst", "Tree." + method, PolicyName::lazier_sharp, 2), (Counts{4, 21}));
    EXPECT_EQ(counts("kiasan-bst", "Tree." + method + "-seeing-null", PolicyName::lazier, 2),
              (Counts{12, 94}));
    EXPECT_EQ(counts("kiasan-bst", "Tree." + method + "-seeing-objects", PolicyName::lazy, 2),
              (Counts{13, 112}));
  }
  EXPECT_EQ(counts("kiasan-bst", "Tree.insert", PolicyName::lazier_sharp, 3).back(), 236U);
}

TEST(KiasanBst, HasTheFlowsOfLazierSharpWhereTheComparatorIsBlind) {
  for (const char* entry : {"Tree.insert", "Tree.find", "Tree.remove"})
    EXPECT_EQ(counts("kiasan-bst", entry, PolicyName::summary, 2), (Counts{4, 21})) << entry;
  EXPECT_EQ(counts("kiasan-bst", "Tree.insert", PolicyName::summary, 3).back(), 236U);
}

// Lazier's 12 and 94, without what lazier decides at the call and no flow asks: whether the key is
// null where there is no tree to compare it in.
TEST(KiasanBst, HasTheFlowsOfLazierLessOneWhereTheComparatorSeesNull) {
  for (const char* entry :
       {"Tree.insert-seeing-null", "Tree.find-seeing-null", "Tree.remove-seeing-null"})
    EXPECT_EQ(counts("kiasan-bst", entry, PolicyName::summary, 2), (Counts{12 - 1, 94 - 1}))
        << entry;
}

// A blind comparator does not know that null is null and a key itself, so that lazy has paths that
// no order of objects has: 17 for 13, as `less` and `greater` remain where both are null or the same.
TEST(KiasanBst, IsWhatTheJudgeCounts) {
  for (const char* entry : {"Tree.insert", "Tree.find", "Tree.remove"})
    EXPECT_EQ(judged_paths(experiment("kiasan-bst", entry), with_elements(1), {0, 1, 2}),
              (PathCounts{17, 4}))
        << entry;
  EXPECT_EQ(judged_paths(experiment("kiasan-bst", "Tree.insert-seeing-null"), with_elements(1),
                         {0, 1, 2}),
            (PathCounts{15, 11}));
  EXPECT_EQ(judged_paths(experiment("kiasan-bst", "Tree.insert-seeing-objects"), with_elements(1),
                         {0, 1, 2}),
            (PathCounts{13, 11}));
}

TEST(KiasanAvl, HasThePublishedCounts) {
  EXPECT_EQ(counts("kiasan-avl", "Tree.find", PolicyName::summary, 3), (Counts{4, 21, 190}));
  for (const PolicyName policy : {PolicyName::lazier, PolicyName::lazier_sharp})
    EXPECT_EQ(counts("kiasan-avl", "Tree.find", policy, 2), (Counts{4, 21}));
  EXPECT_EQ(counts("kiasan-avl", "Tree.find-seeing-objects", PolicyName::lazy, 2), (Counts{5, 29}));
  EXPECT_EQ(judged_paths(experiment("kiasan-avl", "Tree.find-seeing-objects"), with_elements(1),
                         {0, 1, 2}),
            (PathCounts{5, 4}));
}

/// Lists of fewer than k nodes.
Bounds shorter_than(std::uint32_t k, const syntax::Program& program) {
  Bounds bounds{.k = k + 1, .unwind = 2 * k, .scope = {}};
  bounds.scope.assign(program.classes.size(), semantics::kUnbounded);
  for (std::size_t c = 0; c < program.classes.size(); ++c)
    for (const char* node : {"This", "Other", "Mine", "Yours"})
      if (program.classes[c].name == node) bounds.scope[c] = k - 1;
  return bounds;
}

TEST(KiasanMerge, HasAPathForEveryWayToInterleaveTwoLists) {
  const syntax::Program program = experiment("kiasan-merge");
  const Counts published{1, 5, 19, 69};
  for (std::uint32_t k = 1; k <= 4; ++k) {
    const std::uint64_t n = published[k - 1];
    EXPECT_EQ(complete_paths(program, shorter_than(k, program)), (PathCounts{n, n})) << k;
  }
  EXPECT_EQ(judged_paths(program, shorter_than(3, program), {0, 1, 2, 3}), (PathCounts{19, 19}));
}

TEST(KiasanMerge, OfObjectsHasLazysPaths) {
  const syntax::Program program = experiment("kiasan-merge", "Objects.merge");
  const Counts published{1, 6, 63};
  for (std::uint32_t k = 1; k <= 3; ++k)
    EXPECT_EQ(paths(program, PolicyName::lazy, shorter_than(k, program)), published[k - 1]);
}

TEST(KiasanMerge, HasLaziersPathsWhereTheResultIsCheckedToAscend) {
  const syntax::Program program = experiment("kiasan-merge", "Lists.merge-strict");
  const Counts published{1, 6, 30, 140};
  for (std::uint32_t k = 1; k <= 4; ++k) {
    const std::uint64_t n = published[k - 1];
    EXPECT_EQ(complete_paths(program, shorter_than(k, program)), (PathCounts{n, n})) << k;
  }
}

TEST(KiasanTreeMap, GetHasOnePathAShapeAndPlace) {
  const syntax::Program program = experiment("treemap-invariant", "TreeMap.get");
  const Counts published{4, 28, 331};
  for (std::uint32_t k = 1; k <= 3; ++k) {
    const std::uint64_t n = published[k - 1];
    EXPECT_EQ(complete_paths(program, {.k = k, .unwind = k + 1, .scope = {}}), (PathCounts{n, n}))
        << k;
  }
}

TEST(KiasanStackLi, HasThePublishedCounts) {
  for (std::uint32_t k = 1; k <= 3; ++k) {
    const Bounds bounds{.k = k, .unwind = k + 1, .scope = {}};
    EXPECT_EQ(complete_paths(experiment("kiasan-stack"), bounds), (PathCounts{2 * k + 2U, k + 1U}));
    EXPECT_EQ(complete_paths(experiment("kiasan-stack", "Stack.pop"), bounds),
              (PathCounts{k + 1U, k + 1U}));
    EXPECT_EQ(paths(experiment("kiasan-stack"), PolicyName::lazier, bounds), 2 * k + 2U);
    EXPECT_EQ(paths(experiment("kiasan-stack"), PolicyName::lazier_sharp, bounds), k + 1U);
  }
}

constexpr PolicyName kAllModes[] = {PolicyName::lazy, PolicyName::lazier, PolicyName::lazier_sharp,
                                    PolicyName::summary};

Bounds arrays_to(std::uint32_t k) { return {.k = 1, .unwind = 9, .scope = {}, .array_length = k}; }

// 1 + 2! + ... + k!: an order of the numbers is a path.
TEST(KiasanSort, HasOnePathAnOrder) {
  const Counts published{1, 3, 9, 33};
  for (const PolicyName mode : kAllModes)
    for (const char* entry : {"Sort.insertion", "Sort.shell"})
      for (std::uint32_t k = 1; k <= 4; ++k)
        EXPECT_EQ(paths(experiment("kiasan-sort", entry), mode, arrays_to(k)), published[k - 1])
            << entry << " at " << k;
}

TEST(KiasanAbs, HasTwoPathsAndNoneOnWhichItIsNegative) {
  for (const PolicyName mode : kAllModes) {
    const Explored found =
        explored(experiment("kiasan-sort", "Sort.abs"), as_shipped(mode), arrays_to(1));
    EXPECT_EQ(found.result.complete(), 2U);
    EXPECT_EQ(found.result.count(semantics::OutcomeKind::returned), 2U);
  }
}

}  // namespace
}  // namespace heapsum::testing::kiasan_experiments_test
