// SPDX-License-Identifier: Apache-2.0
// Equations on weighted sums of small integers. Enumeration is the judge, and more effort never loses an answer.
#include <algorithm>
#include <set>
#include <vector>

#include <gtest/gtest.h>

#include <heapsum/solver/chain.hpp>

#include "ranges/small_ranges.hpp"
#include "support.hpp"

namespace heapsum::weighted_sums_test {
namespace {

using guard::Formula;
using guard::NumberTerm;

struct WeightedSums : ::testing::Test {
  guard::Terms terms;
  guard::Evaluator evaluator{terms};

  /// Returns the bounds of each summand, from 0 to `most`, and last the equation.
  std::vector<Formula> equation(const std::vector<std::int64_t>& weights, std::int64_t most,
                                std::int64_t total) {
    std::vector<Formula> all;
    NumberTerm sum = NumberTerm::literal(0);
    for (std::size_t i = 0; i < weights.size(); ++i) {
      const NumberTerm x = terms.symbol(guard::NumberSymbol(i), guard::NumberType::int32);
      all.push_back(!terms.less(x, NumberTerm::literal(0)));
      all.push_back(!terms.less(NumberTerm::literal(most), x));
      sum = terms.add(sum, terms.multiply(x, NumberTerm::literal(weights[i])));
    }
    all.push_back(terms.equal(sum, NumberTerm::literal(total)));
    return all;
  }

  /// Gives the search a few steps at a time.
  solver::SmallRanges::Result bisected(const std::vector<Formula>& formulas) {
    solver::Supports supports(terms);
    solver::Question q;
    q.sent = formulas;
    q.unknowns = supports.unknowns(formulas, guard::yes());
    std::vector<solver::Unknown> last;
    solver::SmallRanges ranges(terms, evaluator);
    auto search = ranges.bisection(q, [&](Formula f) -> const std::vector<solver::Unknown>& {
      return last = supports.unknowns({&f, 1}, guard::yes());
    });
    solver::SmallRanges::Result found;
    while (search && !found.model && found.core.empty()) found = ranges.go_on(q, *search, 7);
    return found;
  }

  guard::Answer answer(const std::vector<Formula>& formulas, unsigned effort) const {
    const auto chain = solver::make_chain(terms, {.limits = {effort}});
    guard::Path path;
    guard::Verdict last;
    for (const Formula f : formulas) {
      last = chain->ask(path, f);
      path = path.with(f, last.model);
    }
    return last.answer;
  }
};

std::set<std::int64_t> totals_of(const std::vector<std::int64_t>& weights, std::int64_t most) {
  std::set<std::int64_t> totals{0};
  for (const std::int64_t weight : weights)
    for (const std::int64_t before : std::set(totals))
      for (std::int64_t times = 1; times <= most; ++times) totals.insert(before + times * weight);
  return totals;
}

TEST_F(WeightedSums, BisectionFindsExactlyTheTotalsThatEnumerationDoes) {
  const std::vector<std::int64_t> weights{23, -17, 41, 29};
  const std::set<std::int64_t> totals = totals_of(weights, 3);
  for (std::int64_t total = -60; total < 290; ++total) {
    const std::vector<Formula> formulas = equation(weights, 3, total);
    const solver::SmallRanges::Result found = bisected(formulas);
    ASSERT_EQ(found.model != nullptr, totals.contains(total)) << total;
    EXPECT_TRUE(found.model
                    ? std::ranges::all_of(
                          formulas, [&](Formula f) { return evaluator.holds(f, found.model); })
                    : std::ranges::count(found.core, formulas.back()) == 1)
        << total;
  }
}

TEST_F(WeightedSums, EachEffortFromABriefOneOnFindsASumOfSevenWeights) {
  const std::vector<std::int64_t> weights{12347, 23459, 34513, 45677, 56783, 61001, 50021};
  ASSERT_TRUE(totals_of(weights, 5).contains(700'001));
  for (const unsigned effort : {solver::kBriefEffort, 1000U, 2000U, 4000U, 0U})
    EXPECT_EQ(answer(equation(weights, 5, 700'001), effort), guard::Answer::sat) << effort;
}

}  // namespace
}  // namespace heapsum::weighted_sums_test
