// SPDX-License-Identifier: Apache-2.0
// A path is marked if and only if a larger input takes it. Lazy initialization without bounds on objects lists those inputs.
#include <heapsum/explore/flow.hpp>
#include <heapsum/programs/text.hpp>
#include <heapsum/task/larger_inputs.hpp>

#include "sampled_programs.hpp"
#include "samples.hpp"

namespace heapsum::testing::larger_inputs_test {
namespace {

using sampled_runs::Exploration;
using semantics::Config;
using semantics::Location;

/// The options that some input of a flow exceeds, each by its first word.
using Exceeded = std::set<std::string>;

explore::FlowDigest flow_of(const Config& c) {
  explore::FlowDigest flow;
  for (const semantics::Event& e : c.history.events()) flow = flow.then(e);
  return flow;
}

void add_exceeded(Exploration& lazy, const Config& c, const semantics::Bounds& bounds,
                  Exceeded& all) {
  guard::Terms& terms = lazy.desk.terms();
  const syntax::Program& program = lazy.task.program();
  std::map<syntax::ClassId, std::uint32_t> counts;
  for (std::size_t i = 0; i < c.heap.input_count(); ++i) {
    const semantics::Object& object = c.heap[Location::input(i)];
    if (program[object.of].is_stream) continue;
    if (c.heap.input(Location::input(i)).chain > bounds.k) all.insert("--k");
    if (++counts[object.of] > bounds.scope_of(object.of) && i >= semantics::given_inputs(program))
      all.insert("--scope");
    if (!is_array(program, object.of) || all.contains("--max-array-length")) continue;
    const guard::Formula is_longer =
        terms.less(guard::NumberTerm::literal(static_cast<std::int32_t>(bounds.array_length)),
                   std::get<guard::NumberTerm>(object.fields[0]));
    if (solver::make_bare_z3(terms)->ask(c.path, is_longer).may_hold())
      all.insert("--max-array-length");
  }
}

/// The judge has another bound on new arrays, so it lacks this decision.
bool forks_on_new_array(const syntax::Program& program, const Config& c) {
  return c.outcome().bound == semantics::Bound::lengths ||
         std::ranges::any_of(c.history.with_conditions(), [&](const semantics::Event& e) {
           return std::holds_alternative<syntax::NewArray>(program[e.where].node);
         });
}

void expect_right_marks(const std::string& text, const task::Settings& settings, Tally& tally) {
  constexpr std::uint64_t kMostPaths = 3000;
  programs::Wanted wanted;
  wanted.program = "test.javalite";
  const programs::Target target = programs::read_text(text, wanted).value();
  Exploration summary(target, settings, kMostPaths);
  const semantics::Bounds& bounds = summary.task.bounds;
  task::Settings wide{.mode = {semantics::PolicyName::lazy, "lazy"}, .limits = settings.limits};
  wide.limits.k = semantics::kUnbounded;
  wide.limits.unwind = bounds.unwind;
  wide.limits.scope.clear();
  wide.limits.max_array_length += 2;
  Exploration lazy(target, wide, kMostPaths);
  ++tally[summary.is_whole && lazy.is_whole ? "programs" : kSkipped];
  if (!summary.is_whole || !lazy.is_whole) return;
  std::map<explore::FlowDigest, Exceeded> exceeded;
  for (const Config& c : lazy.paths) add_exceeded(lazy, c, bounds, exceeded[flow_of(c)]);
  task::LargerInputs larger(summary.task, summary.desk.machine());
  for (std::size_t i = 0; i < summary.paths.size(); ++i) {
    const Config& c = summary.paths[i];
    if (c.outcome().bound == semantics::Bound::inputs || forks_on_new_array(target.program, c))
      continue;
    report::PathFinding path = summary.desk.describe(c, report::Formulas::bare);
    const bool has_flag = path.heaps_left_out;
    larger.mark(c, path);
    const Exceeded& truth = exceeded.at(flow_of(c));
    SCOPED_TRACE(
        fmt::format("path {} at --k {} --unwind {} of\n{}", i + 1, bounds.k, bounds.unwind, text));
    EXPECT_TRUE(path.heaps_left_out || truth.empty()) << *truth.begin();
    if (has_flag && !path.heaps_left_out) ++tally["marks that the tests refute"];
    if (!path.left_out_by) continue;
    const auto& [option, is_certain] = *path.left_out_by;
    const std::string name = option.substr(0, option.find(' '));
    EXPECT_TRUE(!is_certain || truth.contains(name)) << option;
    const char* undecided = truth.empty() ? "undecided, and wrong" : "undecided, and right";
    ++tally[is_certain ? name : undecided];
  }
}

class MarkedPaths : public ::testing::TestWithParam<task::Sets> {};

TEST_P(MarkedPaths, OfRandomProgramsAreThoseThatALargerInputTakes) {
  const unsigned count = sampled(1000U);
  const auto seed = static_cast<unsigned>(GTEST_FLAG_GET(random_seed));
  std::mt19937 bits(seed);
  Tally tally;
  for (unsigned number = 0; number < count; ++number) {
    task::Limits limits{.k = bits() % 3, .unwind = 2 + bits() % 2, .max_array_length = 2};
    if (bits() % 4 == 0) limits.scope["*"] = static_cast<std::uint32_t>(1 + bits() % 2);
    expect_right_marks(sampled_runs::program_in_turn(seed, number, bits),
                       {.limits = limits, .sets = GetParam()}, tally);
  }
  report(tally);
  EXPECT_LE(tally[kSkipped] * 4, count);
  for (const char* kind : {"--k", "--scope", "--max-array-length", "marks that the tests refute"})
    EXPECT_GT(tally[kind] * 50, count) << kind;
  EXPECT_LE(tally["undecided, and wrong"] * 20, tally["marks that the tests refute"]);
}

INSTANTIATE_TEST_SUITE_P(Sets, MarkedPaths,
                         ::testing::Values(task::Sets::deferred, task::Sets::listed),
                         sampled_runs::name_of_sets);

}  // namespace
}  // namespace heapsum::testing::larger_inputs_test
