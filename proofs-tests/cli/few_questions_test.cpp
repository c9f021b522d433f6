// SPDX-License-Identifier: Apache-2.0
// How many questions a run asks is a promise: what seldom pays is not asked at each step.
#include <gtest/gtest.h>

#include "tool_run.hpp"

namespace heapsum::testing::few_questions_test {

namespace {

int questions(const std::string& program, const std::vector<std::string>& more) {
  return findings(program, more)["stats"]["queries"]["total"].get<int>();
}

/// Of a list without an invariant nearly every object that a reference may be is alive: 631 paths with four questions each.
TEST(Questions, DeadAliasesAreNotLookedForWhereAllLive) {
  EXPECT_LT(questions("examples/lists/contains.javalite", {"--k", "20", "--stats"}), 2500);
  EXPECT_LT(questions("examples/lists/contains.javalite",
                      {"--k", "20", "--stats", "--sets", "listed", "-j", "1"}),
            2500);
}

/// The model in which every node is new leads to a model of each of the 42 paths.
TEST(Questions, AWalkThroughSharedReadsNeedsFewSearches) {
  const auto found = findings("proofs-tests/bench/aliasing/linked.javalite",
                              {"--k", "20", "--unwind", "21", "-j", "1", "--stats"});
  EXPECT_EQ(found["stats"]["paths"]["complete"], 42);
  EXPECT_LT(found["stats"]["queries"].at("sat").get<int>(), 5);
}

}  // namespace

}  // namespace heapsum::testing::few_questions_test
