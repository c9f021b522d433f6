// SPDX-License-Identifier: Apache-2.0
// How far a worker follows a chain before it gives work away.
#include <gtest/gtest.h>

#include <heapsum/explore/pace.hpp>

namespace heapsum::testing::cluster_pace_test {
namespace {

using semantics::PolicyName;

explore::Way chain(std::uint32_t turns) {
  explore::Way way;
  for (std::uint32_t fork = 0; fork < turns; ++fork) way.turns.push_back({fork, 1});
  return way;
}

TEST(ClusterPace, OnlyASummaryFollowsALongChainForAsManyLinksAgain) {
  EXPECT_EQ(explore::links_ahead(chain(20), PolicyName::summary), 20U);
  EXPECT_EQ(explore::links_ahead(chain(3), PolicyName::summary), 0U);
  for (const PolicyName lazy : {PolicyName::lazy, PolicyName::lazier, PolicyName::lazier_sharp})
    EXPECT_EQ(explore::links_ahead(chain(20), lazy), 0U);
}

TEST(ClusterPace, ASideBranchOfAChainIsNotFollowed) {
  explore::Way way = chain(20);
  way.turns.push_back({25, 1});
  EXPECT_EQ(explore::links_ahead(way, PolicyName::summary), 0U);
}

}  // namespace
}  // namespace heapsum::testing::cluster_pace_test
