// SPDX-License-Identifier: Apache-2.0
// Recursions over subclasses run far beyond k, where surveys and two lemmas decide the aliases (docs/decisions/0022). The judges
// are listed sets, which have another solver, and single steps of a solver that keeps no notes.
#include <array>
#include <random>
#include <set>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <heapsum/base/files.hpp>
#include <heapsum/guard/trace/entries.hpp>

#include "javalite_text.hpp"
#include "path_lines.hpp"
#include "samples.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::recursions_test {
namespace {

using semantics::Config;

/// Each class has one of these bodies. Some read a reference that they do not follow, or test what it holds.
std::string random_recursion(std::uint32_t seed) {
  constexpr std::array kBodies{
      "((this $ a) @ m)",
      "(if ((this $ a) = null) 1 else ((this $ a) @ m))",
      "(((this $ a) @ m) + ((this $ b) @ m))",
      "(if ((this $ v) < 0) ((this $ a) @ m) else 2)",
      "(if (((this $ b) $ v) < (this $ v)) ((this $ a) @ m) else 3)",
      "(if ((this $ b) = this) 4 else ((this $ a) @ m))",
      "(if ((this $ b) instanceof K1) ((this $ a) @ m) else 5)",
      "(if ((this $ b) = null) 6 else ((this $ a) @ m))",
      "(begin (this $ v := ((this $ v) + 1)) ((this $ b) @ m))",
      "(var E c := (this $ a) in (begin (this $ a := (this $ b)) (c @ m)))",
      "(var E c := (this $ b) in (begin (c $ v := 0) (if ((this $ v) = 0) 7 else ((this $ a) @ "
      "m))))"};
  std::mt19937 random(seed);
  std::string classes;
  for (std::size_t i = 1, count = 2 + random() % 2; i <= count; ++i)
    classes += fmt::format("(class K{} extends E () ((int m {})))\n", i,
                           kBodies[random() % kBodies.size()]);
  return fmt::format(
      "(((abstract class E ([int v] [E a] [E b]) ((abstract int m)))\n"
      "(class Leaf extends E () ((int m 0)))\n{}(class R ([E root]) ((int m ((this $ root) @ "
      "m))))) (R m))",
      classes);
}

semantics::Bounds bounds_of(std::uint32_t seed) {
  return {.k = 1 + seed % 2, .unwind = 2 + seed / 2 % 2, .scope = {}};
}

constexpr Effort kEffort{.most_paths = 1500, .most_steps = 300'000, .most_work = 3'000'000};

TEST(RecursionsOverSubclasses, HaveTheSamePathsWithBothSets) {
  Tally tally;
  for (std::uint32_t seed = 0; seed < 80; ++seed, ++tally["programs"]) {
    const std::string text = random_recursion(seed);
    const syntax::Program program = loaded(text);
    const Explored deferred = explored(program, kDeferred, bounds_of(seed), kEffort);
    const Explored listed = explored(program, kListed, bounds_of(seed), kEffort);
    if (listed.result.stop != explore::Stop::finished) {
      ++tally[kSkipped];
      continue;
    }
    ASSERT_EQ(paths_of(deferred), paths_of(listed)) << "seed " << seed << '\n' << text;
    tally["paths"] += listed.ended.size();
  }
  report(tally);
  EXPECT_LT(tally[kSkipped] * 4, tally["programs"]);
}

/// Lists the entries, with the equations among them. Sets of kinds have other numbers in each run.
std::string trace_text(const Config& c) {
  std::string text = fmt::format("{} after {} steps:", decisions(c), c.steps);
  for (const guard::TraceLink* at = c.trace.newest.get(); at != nullptr; at = at->before.get()) {
    text += fmt::format(" {}", at->entry.index());
    if (const auto* literal = std::get_if<guard::Literal>(&at->entry))
      text += fmt::format("/{}", static_cast<int>(literal->role));
    if (const auto* symbol = std::get_if<guard::Symbol>(&at->entry);
        symbol != nullptr && symbol->fact.form == guard::Fact::Form::same)
      text += fmt::format("({}={})", symbol->fact.a, symbol->fact.b);
  }
  return text;
}

/// Another worker, which replays a path, has other notes. Here each step has none, so no survey is ever made.
std::multiset<std::string> traces_without_notes(const syntax::Program& program,
                                                const semantics::Bounds& bounds) {
  guard::Terms terms;
  const auto engine = engine_for(program, kDeferred, bounds, terms, {});
  std::multiset<std::string> all;
  for (std::vector<Config> waiting = engine->machine.start(); !waiting.empty();) {
    Config c = std::move(waiting.back());
    waiting.pop_back();
    while (!c.ended()) {
      c.trace.memo.reset();
      engine->machine.step(c, waiting);
    }
    all.insert(trace_text(c));
  }
  return all;
}

TEST(RecursionsOverSubclasses, HaveTheSameTracesWithoutSurveysAndStretches) {
  Effort effort = kEffort;
  effort.most_paths = 300;
  std::size_t paths = 0;
  for (std::uint32_t seed = 0; seed < static_cast<std::uint32_t>(sampled(400)); ++seed) {
    const std::string text = random_recursion(seed);
    const syntax::Program program = loaded(text);
    semantics::Bounds bounds = bounds_of(seed);
    bounds.unwind += 2;
    const Explored e = explored(program, kDeferred, bounds, effort);
    if (e.result.stop != explore::Stop::finished) continue;
    std::multiset<std::string> traces;
    for (const Config& c : e.ended) traces.insert(trace_text(c));
    ASSERT_EQ(traces, traces_without_notes(program, bounds)) << "seed " << seed << '\n' << text;
    paths += traces.size();
  }
  EXPECT_GT(paths, 1000U);
}

TEST(RecursionsOverSubclasses, AskAboutOneQueryForEachCall) {
  const syntax::Program program =
      loaded(read_file((root() / "proofs-tests/bench/expressions.javalite").string()).value());
  const Explored e = explored(program, kDeferred, {.k = 2, .unwind = 8, .scope = {}});
  const auto calls = e.fired[static_cast<std::size_t>(semantics::RuleId::ceks_dispatch)];
  EXPECT_GT(calls, 500U);
  EXPECT_LT(e.solver->stats().queries, 2 * calls);
}

}  // namespace
}  // namespace heapsum::testing::recursions_test
