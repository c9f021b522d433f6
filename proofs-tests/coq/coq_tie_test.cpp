// SPDX-License-Identifier: Apache-2.0
// The engine and the rules that are extracted from Coq agree on random programs, the paper's programs and the examples.
#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <sstream>
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "comparison.hpp"
#include "family_programs.hpp"
#include "javalite_text.hpp"
#include "programs.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::coq_tie_test {
namespace {

constexpr Effort kProbeEffort{.most_paths = 40, .most_steps = 4000, .most_work = 10'000'000};
constexpr std::uint32_t kDefaultK = 3;

Vocabulary proved_vocabulary() {
  Vocabulary proved = heap_vocabulary();
  proved.numbers = proved.floats = proved.jumps = proved.exceptions = false;
  proved.arrays = proved.objects = proved.strings = false;
  return proved;
}

Vocabulary core_vocabulary() {
  Vocabulary core = proved_vocabulary();
  core.integers = core.connectives = core.loops = core.assertions = core.hierarchy = false;
  return core;
}

/// Compares a small program at k = 3 if k = 2 leaves heaps out. Otherwise both bounds give the same paths.
std::optional<std::string> difference_at_default_k(const syntax::Program& program,
                                                   semantics::Bounds bounds, Tally& tally) {
  bounds.k = kDefaultK - 1;
  const explore::Result probe = explored(program, PolicyName::lazy, bounds, kProbeEffort).result;
  if (probe.stop != explore::Stop::finished || !probe.heaps_left_out) return std::nullopt;
  bounds.k = kDefaultK;
  ++tally["programs at k = 3"];
  const std::optional<std::string> found = difference(program, bounds, {}, tally);
  return found ? *found + "with --k 3 in place of the k below" : found;
}

int program_count() {
  const char* wanted = std::getenv("HEAPSUM_TIE_PROGRAMS");
  return wanted == nullptr ? 250 : std::stoi(wanted);
}

Tally expect_agreement_on(const Vocabulary& vocabulary) {
  Tally deep;
  const auto check = [&](const syntax::Program& program, const semantics::Bounds& bounds,
                         Tally& tally) {
    const std::optional<std::string> found = difference(program, bounds, {}, tally);
    return found ? found : difference_at_default_k(program, bounds, deep);
  };
  Tally tally =
      expect_of_random_programs({.count = program_count(), .vocabulary = vocabulary}, check);
  report(deep);
  EXPECT_GT(deep["heaps"], 0U) << "no program was compared at k = 3";
  EXPECT_GT(tally.at("lazy paths"), tally.at("listed paths"));
  return tally;
}

std::string contents(const std::string& file) {
  std::ostringstream text;
  text << std::ifstream(root() / file).rdbuf();
  return text.str();
}

Plan unlimited() { return {.effort = {}, .model_work = 1'000'000'000, .most_witnesses = 20}; }

Tally expect_agreement(const syntax::Program& program, std::uint32_t k,
                       const Plan& plan = unlimited()) {
  Tally tally;
  EXPECT_EQ(difference(program, {.k = k, .unwind = k + 1, .scope = {}}, plan, tally).value_or(""),
            "");
  EXPECT_FALSE(tally.contains(kSkipped));
  return tally;
}

Tally expect_agreement_on_paper(const std::string& name, std::uint32_t k,
                                const Plan& plan = unlimited()) {
  SCOPED_TRACE(name);
  return expect_agreement(loaded(contents("examples/papers/" + name + ".javalite")), k, plan);
}

TEST(CoqTie, TheEngineAndTheExtractedRulesHaveTheSamePathsAndHeaps) {
  expect_agreement_on(core_vocabulary());
}

TEST(CoqTie, RandomProgramsWithLoopsIntegersAndSubclassesHaveTheSamePathsAndHeaps) {
  const Tally tally = expect_agreement_on(proved_vocabulary());
  for (const std::string_view rule :
       {"ceks/check-fails", "ceks/loop-again", "ceks/arithmetic", "ceks/instance"})
    EXPECT_TRUE(tally.contains(std::string(rule))) << "no program uses " << rule;
}

TEST(CoqTie, RandomProgramsThatDispatchOnInputsHaveTheSamePathsAndHeaps) {
  const auto count = static_cast<std::uint32_t>(std::max(100, program_count() / 10));
  const Plan plan{.effort = {.most_paths = 2000, .most_steps = 200'000, .most_work = 100'000'000},
                  .model_work = 2'000'000,
                  .most_witnesses = 10};
  Tally tally;
  for (std::uint32_t seed = 0; seed < count; ++seed) {
    const std::string text = family_program(seed);
    const semantics::Bounds bounds{.k = 1 + seed % 2, .unwind = 2, .scope = {}};
    ASSERT_EQ(difference(loaded(text), bounds, plan, tally).value_or(""), "")
        << "--unwind 2 --k " << bounds.k << text;
  }
  report(tally);
  EXPECT_LE(tally[kSkipped] * 10, count);
  EXPECT_GT(tally["ceks/dispatch"] * 2, count);
  for (const std::string_view rule : kCountedRules)
    EXPECT_TRUE(tally.contains(std::string(rule))) << "no program uses " << rule;
}

TEST(CoqTie, RandomProgramsWithArraysAndExceptionsHaveTheSamePathsAndHeaps) {
  Vocabulary vocabulary = proved_vocabulary();
  vocabulary.arrays = vocabulary.exceptions = true;
  const auto check = [](const syntax::Program& program, semantics::Bounds bounds,
                        Tally& tally) -> std::optional<std::string> {
    if (!is_in_proved_language(program)) {
      ++tally["programs with a subtype of an array type"];
      return std::nullopt;
    }
    bounds.array_length = 3;  // the greatest literal length in these programs
    const std::optional<std::string> found = difference(program, bounds, {}, tally);
    return found ? *found + "with --max-array-length 3 in place of the one below" : found;
  };
  const Tally tally =
      expect_of_random_programs({.count = program_count() / 5, .vocabulary = vocabulary}, check);
  for (const char* rule : {"ceks/element-out-of-bounds", "ceks/new-array", "ceks/catch"})
    EXPECT_TRUE(tally.contains(rule)) << "no program uses " << rule;
}

TEST(CoqTie, RandomProgramsWithSymbolicIndicesJumpsAndHandlersHaveTheSamePathsAndHeaps) {
  const auto count = static_cast<std::uint32_t>(std::max(100, program_count() / 10));
  const Plan plan{.effort = {.most_paths = 1000, .most_steps = 100'000, .most_work = 100'000'000},
                  .model_work = 2'000'000,
                  .most_witnesses = 10};
  Tally tally;
  for (std::uint32_t seed = 0; seed < count; ++seed) {
    const std::string text = array_program(seed);
    const semantics::Bounds bounds{.k = 1 + seed % 2, .unwind = 2, .scope = {}, .array_length = 2};
    ASSERT_EQ(difference(loaded(text), bounds, plan, tally).value_or(""), "")
        << "--unwind 2 --max-array-length 2 --k " << bounds.k << text;
  }
  report(tally);
  EXPECT_LE(tally[kSkipped] * 10, count);
  for (const std::string_view rule : kArrayAndExceptionRules)
    EXPECT_TRUE(tally.contains(std::string(rule))) << "no program uses " << rule;
}

TEST(CoqTie, ThePapersProgramsHaveTheSamePathsUnderEveryPolicyAtK2) {
  EXPECT_EQ(expect_agreement_on_paper("floyd-list", 2)["complete listed paths"], 14U);
  EXPECT_EQ(expect_agreement_on_paper("bst-invariant", 2)["complete listed paths"], 33U);
  EXPECT_EQ(expect_agreement_on_paper("treemap-invariant", 2)["complete listed paths"], 73U);
}

TEST(CoqTie, ThePapersProgramsHaveTheSamePathsAndThePublishedCountsAtK3) {
  Plan plan = unlimited();
  plan.most_witnesses = 4;
  EXPECT_EQ(expect_agreement_on_paper("floyd-list", 3, plan)["complete deferred paths"], 25U);
  EXPECT_EQ(expect_agreement_on_paper("bst-invariant", 3, plan)["complete deferred paths"], 328U);
  EXPECT_EQ(expect_agreement_on_paper("treemap-invariant", 3, plan)["complete deferred paths"],
            887U);
}

TEST(CoqTie, WithoutABoundOnDepthOnlyUnwindEndsARunAndThePathsAreTheSame) {
  const auto check = [](const syntax::Program& program, semantics::Bounds bounds, Tally& tally) {
    bounds.k = semantics::kUnbounded;
    const std::optional<std::string> found = difference(program, bounds, {}, tally);
    return found ? *found + "with no bound in place of the k below" : found;
  };
  expect_of_random_programs(
      {.count = std::max(100, program_count() / 10), .vocabulary = proved_vocabulary()}, check);
  // The loop of this program would follow a list of any length.
  const syntax::Program list = loaded(contents("examples/papers/floyd-list.javalite"));
  Tally tally;
  const semantics::Bounds bounds{.unwind = 2, .scope = {}};
  EXPECT_EQ(difference(list, bounds, unlimited(), tally).value_or(""), "");
  EXPECT_GT(tally["deferred paths"], tally["complete deferred paths"]);
}

TEST(CoqTie, TheExamplesInTheProvedLanguageAgreeAndTheManualHasTheirNumber) {
  std::size_t proved = 0;
  for (const auto& file : example_programs()) {
    SCOPED_TRACE(file);
    const syntax::Program program = loaded(contents(file));
    if (!is_in_proved_language(program)) continue;
    ++proved;
    expect_agreement(program, 1);
  }
  const std::string claim =
      fmt::format("{} of the {} Javalite examples", proved, example_programs().size());
  EXPECT_NE(contents("docs/reference/proofs.md").find(claim), std::string::npos) << claim;
}

TEST(CoqTie, EachOperatorHasTheSameValueAtTheLimitsOfInt) {
  std::vector<std::string> terms{"(- a)", "(~ a)", "(abs a)"};
  for (const syntax::NumberOperator& op : syntax::kArithmeticOperators)
    terms.push_back(fmt::format("(a {} b)", op.word));
  for (const std::string_view word : syntax::kComparisonWords)
    terms.push_back(fmt::format("(if (a {} b) -1 else 1)", word));
  for (const std::string& term : terms) {
    SCOPED_TRACE(term);
    const syntax::Program program = loaded(fmt::format(
        "(((class C () ((int m [int a] [int b] (if ({0} < 0) {0} else {0}))))) (C m))", term));
    Plan plan = unlimited();
    for (const std::int64_t a : kIntegers)
      for (const std::int64_t b : kIntegers)
        plan.heaps.emplace_back(semantics::default_input_heap(program)).arguments = {a, b};
    expect_agreement(program, 0, plan);
  }
}

TEST(CoqTie, InterfacesStaticFieldsAndIntsBehindAliasesHaveTheSamePathsAndHeaps) {
  for (const char* text : {kVirtual, kInterfaces, kStatics, kIntsThroughAliases}) {
    SCOPED_TRACE(text);
    expect_agreement(loaded(text), 2);
  }
}

}  // namespace
}  // namespace heapsum::testing::coq_tie_test
