// SPDX-License-Identifier: Apache-2.0
// The choice of sets, programs that are hard for one kind, and `diff` where lazy initialization has many states.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "tool_run.hpp"

namespace heapsum::testing::sets_test {
namespace {

const std::string kContains = "examples/lists/contains.javalite";

TEST(Sets, AreDeferredUnlessSomethingNeedsListedOnes) {
  EXPECT_EQ(findings(kContains)["stats"]["sets"], "deferred");
  EXPECT_EQ(findings(kContains, {"--merge", "calls"})["stats"]["sets"], "deferred");
  EXPECT_EQ(findings(kContains, {"--sets", "listed"})["stats"]["sets"], "listed");
  EXPECT_EQ(findings(kContains, {"--merge", "all"})["stats"]["sets"], "listed, for merging");
}

TEST(Sets, OfBothKindsGiveTheSameWitnesses) {
  const nlohmann::json deferred = findings(kContains, {"--witness"})["paths"],
                       listed = findings(kContains, {"--witness", "--sets", "listed"})["paths"];
  ASSERT_EQ(deferred.size(), listed.size());
  for (std::size_t i = 0; i < listed.size(); ++i)
    EXPECT_EQ(deferred[i]["witness"], listed[i]["witness"]) << i;
}

TEST(Sets, ALongListTakesLittleWork) {
  const ToolRun run = heapsum({"run", kContains, "--k", "60", "-q", "--max-work", "3000000"});
  EXPECT_TRUE(says(run, "5491 complete paths")) << run.out;
}

TEST(Sets, AllocationsAndAliasedCountersTakeLittleWork) {
  for (const char* name : {"built-list", "stored-list", "votes", "transfers", "majority"})
    EXPECT_EQ(findings(fmt::format("proofs-tests/bench/writes/{}.javalite", name),
                       {"-q", "--max-work", "1000000"})["complete"],
              true)
        << name;
}

TEST(Sets, ADefectsConditionHasTheWritesThatItReadsBehind) {
  const ScratchFile program(
      "(((class C ([int n]) ((bool m [C a] (begin (assume (a != null)) (a $ n := 1)"
      " (assert ((this $ n) != 1))))))) (C m))");
  const ToolRun run = heapsum({"check", program.name()});
  EXPECT_TRUE(says(run, "this.n@1 = 1")) << run.out;
  EXPECT_TRUE(says(run, "@1 is after a.n := 1")) << run.out;
}

TEST(DiffOfSets, NamesTheLargestBoundThatItFinished) {
  const ToolRun run =
      heapsum({"diff", kContains, "--k", "12", "--max-work", "2000000", "--format", "json"});
  EXPECT_EQ(run.exit_code, 5);
  const auto found = nlohmann::json::parse(run.out);
  EXPECT_EQ(found["options"]["sets"], "deferred");
  EXPECT_GE(found["related_k"], 2);
  EXPECT_LT(found["related_k"], 12);
}

std::string with_parameters(int count) {
  std::string parameters;
  for (int i = 0; i < count; ++i) parameters += fmt::format(" [C p{}]", i);
  return fmt::format("(((class C () ((static bool m{} (p0 = p1))))) (C m))", parameters);
}

TEST(DiffOfSets, CountsEachPathOnceAcrossBatches) {
  const ScratchFile program(with_parameters(7));
  for (const char* sets : {"deferred", "listed"})
    for (const char* jobs : {"1", "3"})
      // The eighth Bell number: the parameters and null, in any partition.
      EXPECT_TRUE(says(heapsum({"diff", program.name(), "--sets", sets, "-j", jobs}),
                       "4140 paths of lazy and 2 of summary"))
          << sets << jobs;
}

TEST(DiffOfSets, DoesNotBuildAllInitialStates) {
  const ScratchFile program(with_parameters(16));
  EXPECT_TRUE(says(heapsum({"diff", program.name(), "--max-work", "500000"}), "--max-work"));
}

TEST(DiffOfSets, RandomProgramsCoverEachRule) {
  const ToolRun run = heapsum({"diff", "--random", "1000", "--format", "json"});
  ASSERT_EQ(run.exit_code, 0) << run.out;
  const auto found = nlohmann::json::parse(run.out);
  for (const auto& [rule, count] : found["rules"].items()) EXPECT_GT(count, 0) << rule;
}

}  // namespace
}  // namespace heapsum::testing::sets_test
