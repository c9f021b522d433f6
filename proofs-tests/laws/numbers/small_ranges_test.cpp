// SPDX-License-Identifier: Apache-2.0
// Laws of trying each value in small ranges: a model satisfies all formulas, and Z3 finds no model of a core.
#include "../../../src/core/solver/ranges/small_ranges.hpp"

#include <algorithm>
#include <map>
#include <random>
#include <vector>

#include <gtest/gtest.h>

#include <heapsum/solver/chain.hpp>

#include "../../../src/core/solver/support.hpp"
#include "generate/formula_gen.hpp"
#include "samples.hpp"

namespace heapsum::small_ranges_test {
namespace {

using guard::Formula;
using guard::NumberTerm;
using guard::NumberType;
using solver::SmallRanges;

struct SmallRangesOf : ::testing::Test {
  guard::Terms terms;
  guard::Evaluator evaluator{terms};
  NumberTerm x = terms.symbol(guard::NumberSymbol(0), NumberType::int32);
  NumberTerm y = terms.symbol(guard::NumberSymbol(1), NumberType::int32);

  static NumberTerm n(std::int64_t value) { return NumberTerm::literal(value); }
  std::vector<Formula> within(std::int64_t least, std::int64_t greatest) {
    return {!terms.less(x, n(least)), !terms.less(n(greatest), x), !terms.less(y, n(least)),
            !terms.less(n(greatest), y)};
  }
  SmallRanges::Result solve(const std::vector<Formula>& formulas, std::uint64_t most_points) {
    solver::Supports supports(terms);
    solver::Question q;
    q.sent = formulas;
    q.unknowns = supports.unknowns(formulas, guard::yes());
    std::map<std::uint32_t, std::vector<solver::Unknown>> of;
    const auto unknowns_of = [&](Formula f) -> const std::vector<solver::Unknown>& {
      return of[f.code()] = supports.unknowns({&f, 1}, guard::yes());
    };
    return SmallRanges(terms, evaluator).solve(q, unknowns_of, most_points);
  }
};

TEST_F(SmallRangesOf, BothEndsAreTried) {
  for (const std::int64_t end : {-3, 6}) {
    std::vector<Formula> formulas = within(-3, 6);
    formulas.push_back(terms.equal(terms.add(x, y), n(2 * end)));
    const guard::ModelPtr model = solve(formulas, 100).model;
    ASSERT_NE(model, nullptr);
    EXPECT_EQ(evaluator.value(x, model), end);
  }
}

TEST_F(SmallRangesOf, TooManyCombinationsAreLeftUndecided) {
  const SmallRanges::Result found = solve(within(-3, 6), 99);
  EXPECT_EQ(found.model, nullptr);
  EXPECT_TRUE(found.core.empty());
}

TEST_F(SmallRangesOf, AModelHoldsAndZ3RefutesACore) {
  std::seed_seq seed{29};
  std::mt19937 random(seed);
  const auto z3 = solver::make_bare_z3(terms, {});
  const auto operations = testing::of_two_integers();
  int models = 0, cores = 0;
  for (int round = 0; round < testing::sampled(200); ++round) {
    const std::int64_t least = static_cast<std::int64_t>(random() % 20) - 12;
    std::vector<Formula> formulas = within(least, least + static_cast<std::int64_t>(random() % 6));
    const std::vector pool{x, y, n(3), n(-2)};
    const auto any = [&] { return pool[random() % pool.size()]; };
    for (int i = 0; i < 2; ++i) {
      const NumberTerm left = pool[random() % 2];
      const NumberTerm right = any();
      const NumberTerm made = terms.apply(operations[random() % operations.size()], left, right);
      const Formula f = terms.less(made, any());
      if (!f.is_constant()) formulas.push_back(random() % 2 == 0 ? f : !f);
    }
    const SmallRanges::Result found = solve(formulas, 36);
    if (found.model) {
      ++models;
      EXPECT_TRUE(std::ranges::all_of(formulas,
                                      [&](Formula f) { return evaluator.holds(f, found.model); }));
      continue;
    }
    ++cores;
    guard::Path core;
    for (const Formula f : found.core) core = core.with(f, nullptr);
    EXPECT_EQ(z3->ask(core, guard::yes()).answer, guard::Answer::unsat) << round;
  }
  EXPECT_GT(models, 0);
  EXPECT_GT(cores, 0);
}

}  // namespace
}  // namespace heapsum::small_ranges_test
