// SPDX-License-Identifier: Apache-2.0
// The verdict of the proof for trees of every size, with each option that reaches it.
#include <algorithm>

#include "java/java_tests.hpp"
#include "json_schema.hpp"
#include "proofs.hpp"

namespace heapsum::testing::any_size_test {
namespace {

using namespace any_size;
using unfolding::kOrdered;
using unfolding::tree_with;

const std::string kCut =
    R"((Node cut [Node n] (if ((n $ left) = null) (n $ right) else (begin (n $ left := (this @ cut (n $ left))) n)))
     (Node test (if ((this $ root) = null) null else (this $ root := (this @ cut (this $ root))))))";

ToolRun check(const std::string& methods, Words options) {
  const ScratchFile file(tree_with(methods));
  options.insert(options.begin(), {"check", file.name(), "--entry", "test", "--assume-method",
                                   "valid", "--timeout", "0"});
  return heapsum(options);
}

TEST(AnySize, TheProofGivesSafeUnderEveryStrategyWhichTheLineStillNames) {
  for (const std::string strategy : {"guard", "search", "unfold"}) {
    const ToolRun run = check(kOrdered + kCut, {"--keeps", "--invariant", strategy, "--k", "2"});
    EXPECT_TRUE(is_proved(run));
    EXPECT_TRUE(says(run, "invariant by " + strategy)) << run.out;
  }
  EXPECT_TRUE(is_proved(check(kOrdered + kCut, {"--keeps", "--invariant", "run", "--k", "2"})));
}

TEST(AnySize, KeepsNeedsNoFurtherOptionAndThreadsChangeNoByte) {
  const ScratchFile file(tree_with(kOrdered + kCut));
  const auto on = [&](const char* threads) {
    return heapsum({"check", file.name(), "--entry", "test", "--assume-method", "valid", "--keeps",
                    "-v", "-j", threads});
  };
  const ToolRun run = on("1");
  EXPECT_TRUE(is_proved(run));
  EXPECT_TRUE(says(run, "invariant by unfold")) << run.out;
  EXPECT_EQ(run.out, on("3").out);
}

TEST(AnySize, WithoutKeepsItShowsThatTheMethodCannotFail) {
  const ToolRun run = check(
      R"((bool full [Node n] ((n = null) or (and (((n $ left) = null) = ((n $ right) = null)) (this @ full (n $ left)) (this @ full (n $ right)))))
     (bool valid ((this @ is-ordered) and (this @ full (this $ root))))
     (int deepest [Node n] (if ((n $ left) = null) (n $ key) else (this @ deepest (n $ right))))
     (int test (if ((this $ root) = null) 0 else (this @ deepest (this $ root)))))",
      {"--k", "2", "--invariant", "unfold"});
  EXPECT_TRUE(is_proved(run));
  EXPECT_TRUE(says(run, "it ends, and cannot fail")) << run.out;
}

TEST(AnySize, AnInvariantThatNoInputSatisfiesGetsNoProof) {
  const ToolRun run = check(
      "(bool valid (and (this @ is-ordered) ((this $ count) > 0) ((this $ count) < 0)))" + kCut,
      {"--keeps"});
  EXPECT_EQ(run.exit_code, 5) << run.out;
  EXPECT_FALSE(says(run, "proved for trees")) << run.out;
}

TEST(AnySize, ALimitOnWorkEndsTheProof) {
  EXPECT_TRUE(stays_open(
      by_proof_alone(unfolding::kRedBlack, "insert", "valid", {"--max-work", "50000"}), "limit"));
}

TEST(AnySize, TheJsonOfAProofAndOfABrokenInvariantFitsTheSchema) {
  const auto report = [](const std::string& methods) {
    const auto all = nlohmann::json::parse(check(methods, {"--keeps", "--format", "json"}).out);
    EXPECT_EQ(JsonSchema("check.schema.json").complaint(all), "");
    return all;
  };
  EXPECT_TRUE(report(kOrdered + kCut)["methods"][0]["induction"].contains("on_trees"));
  const auto broken = report(kOrdered +
                             "(Node test (var Node r := (this $ root) in (if (r = null) null else "
                             "(r $ left := (r $ right)))))");
  EXPECT_EQ(broken["defects"][0]["broken"]["before"].size(), 3U) << broken["defects"][0]["broken"];
}

TEST(AnySize, TheBalancedTreesOfTheBenchmarksAreProved) {
  HS_NEEDS_JDK();
  const std::string folder = "proofs-tests/bench/unfolding/keeps/";
  EXPECT_TRUE(is_proved(by_proof_alone(folder + "avl.javalite", "delete")));
  EXPECT_TRUE(is_proved(by_proof_alone(folder + "weight-balanced.javalite", "insert")));
  EXPECT_TRUE(is_proved(
      by_proof_alone(folder + "AvlSet.java", "insert", "valid", {"--elements", "lawful"})));
  const ToolRun java = by_proof_alone(folder + "LeftLeaning.java", "insert");
  EXPECT_TRUE(is_proved(java));
  EXPECT_TRUE(says(java, "shallow-recursion: ")) << java.out;
}

}  // namespace
}  // namespace heapsum::testing::any_size_test
