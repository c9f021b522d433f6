// SPDX-License-Identifier: Apache-2.0
// The prover on Javalite: each failure that an exploration of a random program reaches within bounds stays open.
#include <algorithm>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <heapsum/prover/prove.hpp>

#include "exactness.hpp"
#include "javalite_text.hpp"
#include "samples.hpp"

namespace heapsum::testing::proofs_test {
namespace {

using semantics::OutcomeKind;

std::optional<std::string> false_proof(const syntax::Program& program,
                                       const semantics::Bounds& bounds, Tally& tally) {
  const prover::Proof proof =
      prover::prove(program, nullptr, {.steps = 20'000, .solver_work = 300'000});
  if (proof.why_not ||
      std::ranges::count(proof.open, OutcomeKind::unsupported, &prover::Obligation::kind) > 0) {
    ++tally["not understood"];
    return std::nullopt;
  }
  const Explored found = explored(program, semantics::PolicyName::summary, bounds, kSmallEffort);
  bool is_cut = false, fails = false;
  for (const semantics::Config& c : found.ended) {
    const semantics::Outcome& end = c.outcome();
    is_cut |= end.bound == semantics::Bound::iterations;
    if (!semantics::is_error(end.kind) || c.is_unsure()) continue;
    fails = true;
    const auto is_it = [&](const prover::Obligation& o) {
      return o.kind == end.kind && o.where == end.where;
    };
    if (std::ranges::none_of(proof.open, is_it))
      return fmt::format("{} at expression {} is proved not to happen, but does",
                         semantics::word(end.kind), end.where.index());
  }
  if (fails) ++tally["failing"];
  if (is_cut && proof.is_complete()) ++tally["proved beyond bounds"];
  return std::nullopt;
}

TEST(RandomProofs, EachFailureStaysOpen) {
  const Tally tally = expect_of_random_programs({.count = sampled(3000), .most_k = 3}, false_proof);
  EXPECT_GT(tally.at("failing"), sampled(500U));
  EXPECT_GT(tally.at("proved beyond bounds"), 0U);
  EXPECT_LT(tally.at("not understood"), sampled(1500U));
}

TEST(RandomProofs, EachFailureStaysOpenWithAttributes) {
  const Tally tally = expect_of_random_programs(
      {.count = sampled(600), .vocabulary = iteration_vocabulary(), .most_k = 3}, false_proof);
  EXPECT_GT(tally.at("failing"), sampled(20U));
}

prover::Proof proof_after_writes_to(const std::string& object, const prover::Limits& limits = {}) {
  return prover::prove(loaded(fmt::format(R"(
    (((class C ([int v])
        ((bool m [C other] [int n] (var C mine := (new C) in (var int before := (this $ v) in (begin
            (assume (other != null))
            (while (n > 0) (begin ({} $ v := n) (n := (n - 1))))
            (assert ((this $ v) = before)))))))))
     (C m)))",
                                          object)),
                       nullptr, limits);
}

TEST(Proofs, ALoopForgetsOnlyTheObjectsThatItMayWrite) {
  EXPECT_TRUE(proof_after_writes_to("mine").is_complete());
  const prover::Proof of_alias = proof_after_writes_to("other");
  ASSERT_EQ(of_alias.open.size(), 1U);
  EXPECT_EQ(of_alias.open[0].kind, OutcomeKind::assertion_failure);
}

TEST(Proofs, EachLimitEndsAProofWithItsReason) {
  EXPECT_EQ(proof_after_writes_to("mine", {.steps = 5}).why_not, "there is too much code");
  EXPECT_EQ(proof_after_writes_to("mine", {.solver_work = 1}).why_not,
            "the solver ran out of work");
  const std::atomic<bool> cancel = true;
  EXPECT_EQ(proof_after_writes_to("mine", {.budget = {.cancel = &cancel}}).why_not,
            prover::kBudgetIsOver);
}

TEST(Proofs, AProgramThatNoRunEndsIsNotProved) {
  const syntax::Program program =
      loaded("(((class C () ((bool m [int n] (assume ((n > 0) and (n < 0))))))) (C m))");
  EXPECT_EQ(prover::prove(program, nullptr, {}).why_not, "no run of it ends");
}

}  // namespace
}  // namespace heapsum::testing::proofs_test
