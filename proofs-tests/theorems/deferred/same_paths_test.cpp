// SPDX-License-Identifier: Apache-2.0
// Deferred and listed sets have the same paths in the same order, with the same outcomes and the same heaps left out.
#include <array>
#include <filesystem>
#include <random>
#include <set>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <heapsum/base/files.hpp>
#include <heapsum/generate/programs.hpp>
#include <heapsum/syntax/print.hpp>

#include "exactness.hpp"
#include "javalite_text.hpp"
#include "path_lines.hpp"
#include "samples.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::same_paths_test {
namespace {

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

std::string walk_by_two(const std::string& write) {
  return fmt::format(
      "(((class N ([N next] [N other]) ((N m{} (var N n := this in (begin"
      " (while ((n != null) and ((n $ next) != null)) (var N m := (n $ next) in (begin {} (n := (m "
      "$ next)))))"
      " n)))))) (N m))",
      write.contains(" a)") ? " [N a]" : "", write);
}

TEST(DeferredSets, FindNoNullBeyondTheBoundWithoutTryingEachCycle) {
  const Effort effort{.most_paths = 1000, .most_steps = 1'000'000, .most_work = 200'000};
  const Explored e = explored(loaded(walk_by_two("(n $ next := (m $ next))")), kDeferred,
                              {.k = 300, .unwind = 301, .scope = {}}, effort);
  EXPECT_EQ(e.result.stop, explore::Stop::finished);
}

// A parameter that nobody follows, or a written null, lets a walk end beyond the bound.
TEST(BothSets, AgreeOnWalksBeyondTheBound) {
  Tally tally;
  for (const char* write :
       {"n", "(n $ next := (m $ next))", "(n $ next := null)", "(n $ next := a)", "(n $ other)",
        "(n $ next := (n $ other))", "(n $ next := (new N))"})
    for (std::uint32_t k = 0; k <= 3; ++k) {
      SCOPED_TRACE(fmt::format("{} --k {}", write, k));
      expect_same_paths(loaded(walk_by_two(write)), {.k = k, .unwind = 4, .scope = {}}, {}, tally);
    }
  EXPECT_EQ(tally[kSkipped], 0U);
}

TEST(BothSets, AgreeThatUnsharedFieldsAreEqualExactlyWhereTheirHoldersAre) {
  for (const char* test : {"(and ((this $ p) != null) ((a $ p) != null))",
                           "(and ((this $ p) = (a $ p)) ((a $ p) != null))"}) {
    SCOPED_TRACE(test);
    Tally tally;
    expect_same_paths(
        loaded(fmt::format("(((class P () ()) (class N ([P p :unshared]) ((int m [N a]"
                           " (if (and {} (a = this)) 1 else 0))))) (N m))",
                           test)),
        {.k = 2, .unwind = 2, .scope = {}}, kSmallEffort, tally);
    EXPECT_EQ(tally[kSkipped], 0U);
  }
}

/// A walk that tests one field and writes some, and then tests what it has left in the first node. Another walk comes first and
/// makes the trace long. It has no aliases, so it costs lazy initialization little.
std::string random_walk(std::uint32_t seed) {
  constexpr std::array kTests{"(not (n $ seen))", "((n $ key) > 0)",      "((n $ key) != v)",
                              "((n $ key) < v)",  "((n $ other) = null)", "((n $ other) != this)",
                              "((n $ key) != i)", "((n $ next) != this)"};
  constexpr std::array kWrites{"(n $ seen := true)",   "(n $ key := (0 - (n $ key)))",
                               "(n $ key := v)",       "(n $ key := ((n $ key) - 1))",
                               "(n $ other := this)",  "(n $ other := n)",
                               "(n $ key := (i + 1))", "(n $ other := (new N))"};
  constexpr std::array kResults{"true", "((this $ key) = v)", "((this $ other) = this)",
                                "((this $ key) > 0)"};
  std::mt19937 random(seed);
  const auto one_of = [&](const auto& all) { return all[random() % all.size()]; };
  const char *test = one_of(kTests), *first = one_of(kWrites), *second = one_of(kWrites);
  return fmt::format(
      "(((class N ([N next] [N other] [int key] [bool seen] [P padding :unshared]) ((int m [int v]"
      " (var P p := (this $ padding) in (var N n := this in (var int i := 0 in (begin"
      " (while (i < 66) (begin (assume (p != null)) (assume ((p $ key) > 0))"
      " (p $ key := 0) (p := (p $ next)) (i := (i + 1))))"
      " (while (and (n != null) (i < 73) {}) (begin {} {} (i := (i + 1)) (n := (n $ next))))"
      " (if {} 1 else 0)))))))) (class P ([int key] [P next :unshared]) ())) (N m))",
      test, first, second, one_of(kResults));
}

std::set<std::string> flows_of(const Explored& e) {
  std::set<std::string> all;
  for (const semantics::Config& c : e.ended)
    all.insert(fmt::format("{} {}", decisions(c), word(c.outcome().kind)));
  return all;
}

// From about 64 terms, marks or tests on, closures have wide sets, follow from afar and split one branch at a time.
TEST(DeferredSets, HaveTheFlowsOfLazyInitializationOnLongWalks) {
  constexpr Effort kEffort{.most_paths = 10'000, .most_steps = 1'000'000, .most_work = 2'000'000};
  Tally tally;
  for (std::uint32_t seed = 0; seed < sampled(100U) && !HasFailure(); ++seed, ++tally["programs"]) {
    const std::string text = random_walk(seed);
    const syntax::Program program = loaded(text);
    const semantics::Bounds bounds{.k = 80, .unwind = 80, .scope = {3 + seed % 3}};
    const Explored lazy = explored(program, semantics::PolicyName::lazy, bounds, kEffort);
    if (lazy.result.stop != explore::Stop::finished) {
      ++tally[kSkipped];
      continue;
    }
    const Explored deferred = explored(program, kDeferred, bounds, kEffort);
    EXPECT_EQ(flows_of(deferred), flows_of(lazy)) << text;
    EXPECT_EQ(flows_of(deferred).size(), deferred.ended.size()) << text;
  }
  report(tally);
  EXPECT_LT(tally[kSkipped] * 2, tally["programs"]);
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
