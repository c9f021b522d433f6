// SPDX-License-Identifier: Apache-2.0
// A goal that was refuted is not searched for again. solver_chain_test.cpp has Z3 judge the answers on random paths.
#include <vector>

#include <gtest/gtest.h>

#include <heapsum/solver/chain.hpp>

namespace heapsum::refuted_goals_test {
namespace {

using guard::Answer;
using guard::Formula;
using guard::NumberTerm;
using guard::Path;

TEST(RefutedGoals, StaySoOnLongerPathsOnly) {
  guard::Terms terms;
  const auto chain = solver::make_chain(terms, {});
  const NumberTerm x = terms.symbol(guard::NumberSymbol(0));
  const Formula a = terms.symbol(guard::BoolSymbol(0)), b = terms.symbol(guard::BoolSymbol(1));
  const Formula below = terms.less(x, NumberTerm::literal(-5));
  const Formula far_below = terms.less(x, NumberTerm::literal(-9));
  const guard::ModelPtr zeros = Path().model();
  const Path natural = Path().with(terms.less(NumberTerm::literal(-1), x), zeros);
  const Path longer = natural.with(!a, zeros);
  EXPECT_EQ(chain->ask(natural, terms.either(below, far_below)).answer, Answer::unsat);
  EXPECT_EQ(chain->ask(longer, below).answer, Answer::unsat);
  EXPECT_EQ(chain->stats().syntactic, 1U);
  EXPECT_EQ(chain->ask(longer, terms.either(below, b)).answer, Answer::sat);
  EXPECT_FALSE(chain->refutes(longer, std::vector{below})[0]) << "as if it was never asked";
  EXPECT_EQ(chain->ask(Path().with(!b, zeros), below).answer, Answer::sat);
}

}  // namespace
}  // namespace heapsum::refuted_goals_test
