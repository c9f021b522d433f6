// SPDX-License-Identifier: Apache-2.0
// Deferred and listed sets have the same paths in the same order, with the same outcomes and the same heaps left out.
#include <filesystem>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <heapsum/base/files.hpp>
#include <heapsum/generate/programs.hpp>
#include <heapsum/syntax/print.hpp>

#include "exactness.hpp"
#include "javalite_text.hpp"
#include "samples.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::same_paths_test {
namespace {

std::vector<std::string> paths_of(const Explored& e) {
  std::vector<std::string> all;
  for (const semantics::Config& c : e.ended)
    if (c.outcome().bound != semantics::Bound::inputs)
      all.push_back(fmt::format("{} {} at {}{}", decisions(c), word(c.outcome().kind),
                                c.outcome().where.value,
                                c.heaps_left_out.is_false() ? "" : ", heaps left out"));
  return all;
}

void expect_same_paths(const syntax::Program& program, const semantics::Bounds& bounds,
                       const Effort& effort, Tally& tally) {
  ++tally["programs"];
  const Explored deferred = explored(program, kDeferred, bounds, effort);
  if (deferred.result.stop != explore::Stop::finished) return void(++tally[kSkipped]);
  const Explored listed = explored(program, kListed, bounds, effort);
  if (listed.result.stop != explore::Stop::finished) return void(++tally[kSkipped]);
  EXPECT_EQ(paths_of(deferred), paths_of(listed));
  tally["paths"] += listed.ended.size();
}

TEST(BothSets, HaveTheSamePathsOnEachExampleAndBenchmark) {
  Tally tally;
  std::vector<std::filesystem::path> files;
  for (const std::string& example : example_programs()) files.push_back(root() / example);
  for (const auto& file :
       std::filesystem::recursive_directory_iterator(root() / "proofs-tests/bench"))
    if (file.path().extension() == ".javalite") files.push_back(file.path());
  for (const std::filesystem::path& file : files) {
    const syntax::Program program = loaded(read_file(file.string()).value());
    for (std::uint32_t k = 0; k <= (is_full_run() ? 3 : 2); ++k) {
      SCOPED_TRACE(fmt::format("{} --k {}", file.string(), k));
      const auto skipped = tally[kSkipped];
      expect_same_paths(program, {.k = k, .unwind = k + 1, .scope = {}}, kSmallEffort, tally);
      EXPECT_TRUE(k > 0 || tally[kSkipped] == skipped);
    }
  }
  report(tally);
  EXPECT_LT(tally[kSkipped] * 10, tally["programs"]);
}

TEST(DeferredSets, ALoopAroundACycleTakesWorkInProportionToItsIterations) {
  const syntax::Program program = loaded(
      "(((class N ([N next] [int key]) ((bool m [N a] [int key]"
      " (begin (while ((a $ key) < key) (a := (a $ next))) true))))) (N m))");
  const Effort effort{.most_paths = 100, .most_steps = 1'000'000, .most_work = 400'000};
  EXPECT_EQ(explored(program, kDeferred, {.k = 2, .unwind = 2000, .scope = {}}, effort).result.stop,
            explore::Stop::finished);
}

TEST(BothSets, HaveTheSamePathsOnGeneratedPrograms) {
  constexpr Effort kEffort{.most_paths = 200, .most_steps = 10'000, .most_work = 200'000};
  Tally tally;
  for (std::uint32_t n = 1; tally["programs"] - tally[kSkipped] < sampled(10'000U) && !HasFailure();
       ++n) {
    const std::string text = syntax::print(generate::program_of_series(1, n));
    const syntax::Program program = loaded(text);
    semantics::Bounds bounds{.k = n % 7 % 4, .unwind = 2 + n % 3, .scope = {}, .array_length = 2};
    if (n % 11 == 0) bounds.scope = {2};
    SCOPED_TRACE(fmt::format("--k {} --unwind {}{}\n{}", bounds.k, bounds.unwind,
                             bounds.scope.empty() ? "" : ", two objects of the first class", text));
    expect_same_paths(program, bounds, kEffort, tally);
  }
  report(tally);
  EXPECT_LT(tally[kSkipped] * 10, tally["programs"]);
}

}  // namespace
}  // namespace heapsum::testing::same_paths_test
