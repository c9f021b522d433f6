// SPDX-License-Identifier: Apache-2.0
// The printer shares its work between paths, and yet the text of a path does not depend on the paths that were printed before.
// The example of a path is an input that takes it.
#include <sstream>

#include <fmt/format.h>

#include <heapsum/explore/witness.hpp>
#include <heapsum/report/writers.hpp>
#include <heapsum/semantics/expansion.hpp>

#include "sampled_programs.hpp"
#include "samples.hpp"
#include "simplified_programs.hpp"

namespace heapsum::testing::shared_prefix_test {
namespace {

using namespace sampled_runs;
using report::Formulas;

std::string text_of(const report::PathFinding& path) {
  std::ostringstream unused;
  return report::make_text_writer({.verbose = true}, unused)->rendered(path).bytes;
}

/// Each path is printed alone, then after its neighbour, and then after any other path or itself.
void check_orders(Exploration& summary, const std::vector<Sample>&, Tally& tally) {
  if (summary.paths.empty() || !summary.paths[0].is_deferred()) return;
  report::DescribedPlaces places(summary.task.target.front_end());
  const auto printer = [&] { return report::DeferredPaths(places, summary.desk.machine()); };
  std::vector<std::size_t> order(3 * summary.paths.size());
  for (std::size_t i = 0; i < order.size(); ++i) order[i] = i % summary.paths.size();
  std::mt19937 bits(static_cast<unsigned>(order.size()));
  std::shuffle(order.begin() + std::ssize(summary.paths), order.end(), bits);
  report::DeferredPaths shared = printer();
  for (const std::size_t i : order) {
    if (has_no_input(summary.paths[i])) continue;
    const Formulas formulas = bits() % 4 == 0 ? Formulas::shortened : Formulas::brief;
    const std::string alone = text_of(printer().finding(summary.paths[i], formulas));
    const std::string later = text_of(shared.finding(summary.paths[i], formulas));
    if (alone != later)
      throw std::runtime_error(fmt::format("alone:{}after other paths:{}", alone, later));
    ++tally["paths"];
  }
}

void check_examples(Exploration& summary, const std::vector<Sample>&, Tally& tally) {
  using namespace semantics::deferred;
  const syntax::Program& program = summary.task.program();
  for (const Config& path : summary.paths) {
    if (!path.is_deferred() || !is_complete(path.outcome().kind)) continue;
    const Config shape = first_shape(summary.desk.machine(), path, Shape::unshared).value();
    const auto model =
        solver::model_along(summary.desk.terms(), shape.path, task::kQuestionMs).model;
    const InputHeap input = explore::witness(program, summary.desk.terms(), shape, model);
    if (decisions(concrete_end(program, summary.task.bounds, input)) != decisions(path))
      throw std::runtime_error("another path has " + shown(program, input));
    ++tally["examples"];
  }
}

TEST(SharedPrefixes, DoNotChangeThePathsOfRandomPrograms) {
  const unsigned count = sampled(500U);
  EXPECT_GT(expect_of_series({.law = check_orders}, count)["paths"], 5 * count);
  expect_of_rare_programs({.law = check_orders});
}

TEST(SharedPrefixes, DoNotChangePathsWithMuchToSimplify) {
  const unsigned count = sampled(1000U);
  std::mt19937 bits(static_cast<unsigned>(GTEST_FLAG_GET(random_seed)));
  Tally tally;
  for (unsigned number = 0; number < count; ++number)
    expect_of_program({.law = check_orders}, printed::SimplifiedProgram(bits).text(), {.k = 2},
                      tally);
  EXPECT_GT(tally["paths"], 5 * count);
}

TEST(UnsharedShapes, TakeTheirPaths) {
  const unsigned count = sampled(500U);
  EXPECT_GT(expect_of_series({.law = check_examples}, count)["examples"], count);
}

}  // namespace
}  // namespace heapsum::testing::shared_prefix_test
