// SPDX-License-Identifier: Apache-2.0
// Exactness against the concrete machine, over random programs: every concrete heap within the
// bounds satisfies exactly one path condition, under lazy and under summary, with the same outcome,
// decisions, value and final heap; and every path has a heap that takes it.
#include <gtest/gtest.h>

#include <fmt/format.h>

#include "exactness.hpp"
#include "samples.hpp"
#include "theorem.hpp"

namespace heapsum::testing::exactness_random_test {
namespace {

TEST(RandomExactness, EveryHeapSatisfiesExactlyOnePathAndEveryPathHasAHeap) {
  const Tally tally = expect_of_random_programs(
      {.count = sampled(8000)}, [](const auto& program, const auto& bounds, Tally& t) {
        return exactness_violation(program, bounds, t);
      });
  EXPECT_GT(tally.at("heaps"), 0U);
}

TEST(RandomExactness, HoldsWithAttributes) {
  const Tally tally =
      expect_of_random_programs({.count = sampled(1500), .vocabulary = attribute_vocabulary()},
                                [](const auto& program, const auto& bounds, Tally& t) {
                                  return exactness_violation(program, bounds, t);
                                });
  for (const char* kind : {"owned objects", "unshared objects", "objects of streams"})
    EXPECT_GT(tally.at(kind), sampled(100U)) << kind;
}

TEST(RandomExactness, HoldsWithIndependentIterations) {
  const auto check = [](const syntax::Program& program, semantics::Bounds bounds, Tally& t) {
    auto wrong = exactness_violation(program, bounds, t);
    const auto steps = [&] {
      return explored(program, semantics::PolicyName::summary, bounds, kSmallEffort).result.states;
    };
    const auto with = steps();
    bounds.forced_rounds = 0;
    if (with > steps()) ++t["programs that go beyond --unwind"];
    return wrong;
  };
  const Tally tally =
      expect_of_random_programs({.count = 600, .vocabulary = iteration_vocabulary()}, check);
  EXPECT_GT(tally.at("programs that go beyond --unwind"), 50U);
  EXPECT_GT(tally.at("cuts that a policy may choose"), 20U);
}

class RandomLazierExactness : public ::testing::TestWithParam<semantics::PolicyName> {};

// Where no bound binds, lazier and lazier# are as exact as lazy.
TEST_P(RandomLazierExactness, EveryHeapSatisfiesExactlyOnePathWithoutBounds) {
  const Tally tally = expect_of_random_programs(
      {.count = sampled(1500)}, [](const auto& program, const auto&, Tally& t) {
        return exactness_violation(program, GetParam(), {.unwind = 2, .scope = {}}, t);
      });
  EXPECT_GT(tally.at("heaps"), sampled(10'000U));
  EXPECT_FALSE(tally.contains(kEdge));
}

// Where one binds, the path of a heap is still the only one, and its own witnesses take every path.
TEST_P(RandomLazierExactness, NoHeapSatisfiesTwoPathsAtTheBounds) {
  const Tally tally = expect_of_random_programs(
      {.count = sampled(1500)}, [](const auto& program, const auto& bounds, Tally& t) {
        return exactness_violation(program, GetParam(), bounds, t);
      });
  EXPECT_GT(tally.at("heaps"), sampled(10'000U));
}

TEST_P(RandomLazierExactness, NoHeapSatisfiesTwoPathsWithAttributes) {
  const Tally tally =
      expect_of_random_programs({.count = 500, .vocabulary = iteration_vocabulary()},
                                [](const auto& program, const auto& bounds, Tally& t) {
                                  return exactness_violation(program, GetParam(), bounds, t);
                                });
  EXPECT_GT(tally.at("heaps"), 1'000U);
}

INSTANTIATE_TEST_SUITE_P(Policies, RandomLazierExactness,
                         ::testing::Values(semantics::PolicyName::lazier,
                                           semantics::PolicyName::lazier_sharp),
                         [](const auto& policy) {
                           return policy.param == semantics::PolicyName::lazier
                                      ? std::string("Lazier")
                                      : std::string("LazierSharp");
                         });

}  // namespace
}  // namespace heapsum::testing::exactness_random_test
