// SPDX-License-Identifier: Apache-2.0
// The benchmarks of table 1 [ehs 2016] as programs of ours, examples/papers. Their code is not
// printed. What is printed of BinarySearchTree and TreeMap is met by an invariant that is asserted
// and a search that follows; examples/papers/README.md tells how that was found.
//
//   BinarySearchTree  GSE 6, 43, 515; lazier# 6, 42, 515; summaries 6, 33, 328, 15563
//   TreeMap           GSE 11, 127;    lazier# 11, 122;    summaries 11, 73, 887
//
// Lazy has lazier#'s counts here: the invariant looks at what it reads. GSE has 1 and 5 more at k = 2,
// and none more at k = 3, which nothing in the paper explains.
#include <vector>

#include "experiments.hpp"

namespace heapsum::testing::ehs_experiments_test {
namespace {

Bounds levels(std::uint32_t k) { return {.k = k, .unwind = k + 1, .scope = {}}; }

std::vector<std::uint64_t> counts(const syntax::Program& program, PolicyName policy,
                                  std::uint32_t most_k) {
  std::vector<std::uint64_t> all;
  for (std::uint32_t k = 1; k <= most_k; ++k) all.push_back(paths(program, policy, levels(k)));
  return all;
}

using Counts = std::vector<std::uint64_t>;

TEST(EhsBinarySearchTree, HasThePublishedFlows) {
  const syntax::Program program = experiment("bst-invariant");
  EXPECT_EQ(counts(program, PolicyName::summary, 3), (Counts{6, 33, 328}));
}

TEST(EhsBinarySearchTree, HasThePublishedLazierSharpPathsInEveryModeThatDecides) {
  const syntax::Program program = experiment("bst-invariant");
  for (const PolicyName policy : {PolicyName::lazy, PolicyName::lazier, PolicyName::lazier_sharp})
    EXPECT_EQ(counts(program, policy, 2), (Counts{6, 42}));
  EXPECT_EQ(counts(program, PolicyName::lazier_sharp, 3).back(), 515U);
}

TEST(EhsBinarySearchTree, IsWhatTheJudgeCounts) {
  const syntax::Program program = experiment("bst-invariant");
  EXPECT_EQ(judged_paths(program, levels(1), {0, 1, 2}), (PathCounts{6, 6}));
  EXPECT_EQ(judged_paths(program, levels(2), {0, 1, 2, 3}), (PathCounts{42, 33}));
}

// Without the search, an input that the invariant accepts is one path a shape, 2, 5, 26; with it, one a
// shape and place, 4, 21, 236.
TEST(EhsBinarySearchTree, HasFewerPathsWhereNothingFollowsTheAssertion) {
  const syntax::Program program = experiment("bst-invariant", "Tree.check");
  EXPECT_EQ(counts(program, PolicyName::summary, 3), (Counts{6 - 2, 33 - 16, 328 - 210}));
  EXPECT_EQ(counts(program, PolicyName::lazy, 3), (Counts{6 - 2, 42 - 16, 515 - 210}));
}

TEST(EhsTreeMap, HasThePublishedFlows) {
  const syntax::Program program = experiment("treemap-invariant");
  EXPECT_EQ(counts(program, PolicyName::summary, 3), (Counts{11, 73, 887}));
}

TEST(EhsTreeMap, HasThePublishedLazierSharpPathsLazily) {
  const syntax::Program program = experiment("treemap-invariant");
  EXPECT_EQ(counts(program, PolicyName::lazy, 3), (Counts{11, 122, 3326}));
}

TEST(EhsTreeMap, IsWhatTheJudgeCounts) {
  const syntax::Program program = experiment("treemap-invariant");
  EXPECT_EQ(judged_paths(program, levels(1), {0, 1, 2}), (PathCounts{11, 11}));
  EXPECT_EQ(judged_paths(program, levels(2), {0, 1, 2, 3}), (PathCounts{122, 73}));
}

/// Two calls, each of which finds its value at one of m places or nowhere in a list of m nodes.
std::uint64_t two_calls(std::uint64_t k) {
  std::uint64_t all = 0;
  for (std::uint64_t m = 0; m <= k; ++m) all += (m + 1) * (m + 1);
  return all;
}
/// Five calls, joined by and.
std::uint64_t five_calls(std::uint64_t k) {
  std::uint64_t all = 1;
  for (std::uint64_t m = 1; m <= k; ++m) all += 1 + m * (1 + m * (1 + m * (1 + m * (1 + m))));
  return all;
}

TEST(EhsLinkedListAssumedAcyclic, HasAFlowForEveryLengthAndPlace) {
  for (std::uint32_t k = 1; k <= 6; ++k) {
    EXPECT_EQ(paths(experiment("linked-list"), PolicyName::summary, levels(k)), two_calls(k)) << k;
    EXPECT_EQ(paths(experiment("linked-list", "List.five"), PolicyName::summary, levels(k)),
              five_calls(k))
        << k;
  }
}

TEST(EhsLinkedListAssumedAcyclic, HasALazyPathForEveryHeapOfTheJudge) {
  for (const char* entry : {"List.run", "List.two", "List.five"})
    for (std::uint32_t k = 1; k <= 2; ++k) {
      const syntax::Program program = experiment("linked-list", entry);
      EXPECT_EQ(judged_paths(program, levels(k), {0}), complete_paths(program, levels(k)))
          << entry << ' ' << k;
    }
}

TEST(EhsLinkedListAssumedAcyclic, LazyTellsApartWhichElementsAreTheSame) {
  EXPECT_EQ(counts(experiment("linked-list"), PolicyName::lazy, 4), (Counts{15, 56, 200, 748}));
  EXPECT_EQ(counts(experiment("linked-list", "List.five"), PolicyName::lazy, 3),
            (Counts{17, 238, 2138}));
}

}  // namespace
}  // namespace heapsum::testing::ehs_experiments_test
