// SPDX-License-Identifier: Apache-2.0
// Theorem 10 at bounds where lazy initialization cannot be enumerated, on sampled paths of random programs.
#include <gtest/gtest.h>
#include <rapidcheck.h>

#include <heapsum/apps/diff/diff.hpp>
#include <heapsum/generate/whole_language.hpp>
#include <heapsum/programs/text.hpp>
#include <heapsum/syntax/print.hpp>

#include "bisimulation.hpp"
#include "theorem.hpp"

namespace heapsum::testing::sampled_bisimulation_test {
namespace {

using semantics::PolicyName;

class RandomSampledBisimulation : public ::testing::TestWithParam<Policies> {};

/// Most programs are loops, since others seldom go deep.
std::string drawn_program() {
  const auto choices = *rc::gen::container<std::vector<std::uint32_t>>(
      200, rc::gen::resize(rc::kNominalSize, rc::gen::inRange<std::uint32_t>(0, 240)));
  const int kind = *rc::gen::element(0, 1, 2);
  if (kind == 0) return syntax::print(generate::make_walk(choices));
  return syntax::print(kind == 1 ? generate::make_extended_walk(choices)
                                 : make_program(choices, attribute_vocabulary()));
}

TEST_P(RandomSampledBisimulation, HoldsAtK20To200) {
  Tally tally;
  EXPECT_TRUE(rc::check([&] {
    const std::string text = drawn_program();
    diff::Settings settings{.left = GetParam().left, .right = GetParam().right, .samples = 8};
    settings.seed = *rc::gen::arbitrary<std::uint64_t>();
    settings.how.sets = GetParam().sets;
    settings.how.limits.k = *rc::gen::element(20U, 40U, 70U, 200U);
    settings.how.budget = {.timeout_seconds = 0, .max_work = 60'000};
    const report::DiffFindings found =
        diff::compared(programs::read_text(text, {}).value(), settings);
    if (found.disagreement) {
      std::ostringstream shown;
      write_text(found, shown);
      RC_FAIL(text + shown.str());
    }
    tally["sampled paths"] += found.sampled->paths;
    tally["programs sampled to depth 10 or more"] += found.sampled->depth >= 10 ? 1 : 0;
  }));
  report(tally);
  EXPECT_GT(tally.at("sampled paths"), 300U);
  // The other relations cost too much for many deep paths within this work.
  if (GetParam().sets == task::Sets::deferred) {
    EXPECT_GT(tally.at("programs sampled to depth 10 or more"), 5U);
  }
}

INSTANTIATE_TEST_SUITE_P(Policies, RandomSampledBisimulation,
                         ::testing::Values(Policies{.sets = task::Sets::deferred}, Policies{},
                                           Policies{PolicyName::lazier, PolicyName::lazier_sharp}));

}  // namespace
}  // namespace heapsum::testing::sampled_bisimulation_test
