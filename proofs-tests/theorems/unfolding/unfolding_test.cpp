// SPDX-License-Identifier: Apache-2.0
// An unfolding is exact: each valid input takes one path, with its result, and each path has a valid input.
// Lazy initialization, which runs the invariant, judges the first claim, and the concrete machine the second.
#include <gtest/gtest.h>

#include <heapsum/apps/diff/diff.hpp>
#include <heapsum/explore/concrete.hpp>
#include <heapsum/programs/text.hpp>
#include <heapsum/task/desk.hpp>

#include "samples.hpp"
#include "tree_programs.hpp"

namespace heapsum::testing::unfolding_test {
namespace {

using semantics::Config;

struct Tally {
  unsigned programs = 0, skipped = 0, paths = 0, failing = 0;
};

void replay_witnesses(const task::Task& task, Tally& tally) {
  constexpr std::uint64_t kMostWitnesses = 6, kMostSteps = 100'000;
  task::Desk desk(task);
  explore::Hooks hooks;
  hooks.keep = desk.keep();
  hooks.on_path = [&](std::uint64_t number, const Config& c) {
    ++tally.paths;
    if (c.outcome().kind == semantics::OutcomeKind::assertion_failure) ++tally.failing;
    if (number > kMostWitnesses || c.is_unsure() || !semantics::is_complete(c.outcome().kind))
      return;
    const auto input = desk.input_of(c);
    RC_ASSERT(input.has_value());
    std::optional<semantics::Outcome> concrete;
    explore::run_concretely(task.program(), *input, kMostSteps,
                            [&](const Config& end) { concrete = end.outcome(); });
    RC_ASSERT(concrete.has_value());
    RC_ASSERT(std::string(word(concrete->kind)) == std::string(word(c.outcome().kind)));
    RC_ASSERT(concrete->where.value == c.outcome().where.value);
  };
  desk.search(desk.budget(), hooks, {});
}

Tally checked(tree_programs::End end, int count) {
  constexpr task::Work kMostWork = 1'500'000;
  Tally tally;
  rc::detail::TestParams params = rc::detail::configuration().testParams;
  params.maxSuccess = count;
  params.disableShrinking = true;
  const auto result = rc::detail::checkTestable(
      [&] {
        const std::string text = tree_programs::program(end);
        RC_LOG(text);
        programs::Wanted wanted;
        wanted.program = "trees.javalite";
        wanted.assumed = {"valid"};
        const auto read = programs::read_text(text, wanted);
        if (!read) RC_FAIL(read.error());
        const programs::Target& target = read.value();
        diff::Settings settings{.accepted = {.heaps = true, .rounds = true}};
        settings.how = {.invariant = task::Invariant::unfold,
                        .limits = {.k = 2, .unwind = 3},
                        .budget = {.timeout_seconds = 0, .max_work = kMostWork}};
        const task::Task task = task::task_of(target, settings.how).value();
        RC_ASSERT(task.why_not_unfolded.empty());
        const report::DiffFindings found = diff::compared(target, settings);
        if (found.disagreement) RC_FAIL(found.disagreement->what);
        ++tally.programs;
        if (!report::is_related(found.verdict)) ++tally.skipped;
        replay_witnesses(task, tally);
      },
      rc::detail::TestMetadata{}, params);
  if (!result.is<rc::detail::SuccessResult>()) {
    rc::detail::printResultMessage(result, std::cerr);
    ADD_FAILURE() << "an unfolding is not exact";
  }
  return tally;
}

TEST(RandomTrees, EachValidInputTakesOnePathAndEachPathHasOne) {
  const Tally tally = checked(tree_programs::End::returns_value, sampled(200));
  EXPECT_LE(tally.skipped * 4, tally.programs);
  EXPECT_GT(tally.paths, 3 * tally.programs);
}

TEST(RandomTrees, TheInvariantOnTheChangedHeapEndsAsWhenItIsRun) {
  const Tally tally = checked(tree_programs::End::asserts_invariant, sampled(150));
  EXPECT_LE(tally.skipped * 2, tally.programs);
  EXPECT_GT(tally.failing * 4, tally.programs);
}

}  // namespace
}  // namespace heapsum::testing::unfolding_test
