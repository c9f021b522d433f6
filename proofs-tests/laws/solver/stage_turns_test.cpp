// SPDX-License-Identifier: Apache-2.0
// Sums are normalized, and a stage that is bad at a query hands it on after little counted work.
#include <array>
#include <random>

#include <gtest/gtest.h>

#include <heapsum/solver/chain.hpp>

#include "linear_form.hpp"

namespace heapsum::stage_turns_test {
namespace {

using guard::Answer;
using guard::Formula;
using guard::NumberSymbol;
using guard::NumberTerm;
using guard::NumberType;

class Sums {
 public:
  Sums(guard::Terms& terms, NumberType type, unsigned seed)
      : terms_(terms), type_(type), random_(seed) {}

  NumberTerm term(int depth) {
    const NumberTerm symbol = terms_.symbol(NumberSymbol(random_() % 3), type_);
    if (depth == 0) return random_() % 6 == 0 ? literal(symbol) : symbol;
    const NumberTerm left = term(depth - 1), right = term(depth - 1);
    if (random_() % 8 == 0) return terms_.multiply(literal(left), left);
    return random_() % 2 == 0 ? terms_.add(left, right) : terms_.subtract(left, right);
  }

  /// Few values, so that equations often hold.
  guard::ModelPtr model() {
    const auto values = std::make_shared<guard::Model>();
    for (std::size_t i = 0; i < 3; ++i) values->set(NumberSymbol(i), edge(type_));
    return values;
  }

 private:
  std::int64_t edge(NumberType type) {
    const guard::IntRange all = guard::range_of(type);
    return std::array<std::int64_t, 5>{0, 1, 2, all.least, all.greatest}[random_() % 5];
  }
  NumberTerm literal(NumberTerm like) { return literal_like(like, edge(like.width())); }

  guard::Terms& terms_;
  NumberType type_;
  std::mt19937 random_;
};

TEST(LinearForms, HaveTheValuesOfTheirTermsWhereSumsWrap) {
  int changed = 0;
  for (unsigned seed = 0; seed < 600; ++seed) {
    guard::Terms terms;
    guard::Evaluator evaluator(terms);
    Sums sums(terms, std::array{NumberType::int32, NumberType::int64, NumberType::uint16}[seed % 3],
              seed);
    const NumberTerm a = sums.term(3), b = sums.term(2), normal = solver::normalized(terms, a);
    const Formula equation = terms.equal(a, b),
                  normal_equation = solver::normalized_equation(terms, a, b);
    changed += normal != a ? 1 : 0;
    for (int round = 0; round < 20; ++round) {
      const guard::ModelPtr model = sums.model();
      ASSERT_EQ(evaluator.value(normal, model), evaluator.value(a, model)) << seed;
      ASSERT_EQ(evaluator.holds(normal_equation, model), evaluator.holds(equation, model)) << seed;
    }
  }
  EXPECT_GT(changed, 300);
}

TEST(LinearForms, OfCharactersGetTheAnswersOfBareZ3) {
  for (unsigned seed = 0; seed < 40; ++seed) {
    guard::Terms terms;
    Sums sums(terms, NumberType::uint16, seed);
    const NumberTerm a = sums.term(2), b = sums.term(2), c = sums.term(1);
    const Formula goal = terms.both(terms.equal(a, b), terms.less(c, a));
    const guard::Verdict found =
        solver::make_chain(terms, {.limits = {}, .reuse_models = false})->ask({}, goal);
    ASSERT_EQ(found.answer, solver::make_bare_z3(terms)->ask({}, goal).answer) << seed;
    EXPECT_TRUE(!found.model || guard::Evaluator(terms).holds(goal, found.model)) << seed;
  }
}

struct StageTurns : ::testing::Test {
  guard::Terms terms;
  std::unique_ptr<solver::Solver> chain =
      solver::make_chain(terms, {.limits = {.effort = 10'000}, .reuse_models = false});

  NumberTerm character(std::size_t i) { return terms.symbol(NumberSymbol(i), NumberType::uint16); }
};

TEST_F(StageTurns, OppositeDifferencesCancelWithoutASearch) {
  const NumberTerm a = character(0), b = character(1);
  const NumberTerm sum = terms.add(terms.subtract(a, b), terms.subtract(b, a));
  EXPECT_EQ(chain->ask({}, !terms.equal(sum, NumberTerm::literal(0))).answer, Answer::unsat);
  EXPECT_LE(chain->stats().counted_work, 180U) << "more than 4000 assignments";
  EXPECT_EQ(chain->stats().of_parts.integers + chain->stats().of_parts.z3 + chain->stats().z3, 0U);
}

TEST_F(StageTurns, InequalitiesThatAreHardAsBitsGoToLinearArithmetic) {
  const NumberTerm a = character(0), b = character(1), c = character(2), d = character(3);
  const Formula goal = terms.both(terms.less(terms.subtract(a, b), terms.subtract(c, d)),
                                  terms.less(terms.add(c, b), terms.add(a, d)));
  EXPECT_EQ(chain->ask({}, goal).answer, Answer::unsat);
  EXPECT_EQ(chain->stats().of_parts.integers, 1U);
  EXPECT_LT(chain->stats().counted_work, 20'000U);
}

TEST_F(StageTurns, AComparisonWithMillionsOfCasesGoesToZ3) {
  // The SAT core would compare each of the 8192 values of one side with each of the other.
  const auto counter = [&](std::size_t first, int start) {
    NumberTerm count =
        terms.if_then_else(terms.symbol(guard::BoolSymbol(100)), NumberTerm::literal(start),
                           NumberTerm::literal(start + 2));
    for (std::size_t bit = 0; bit < 12; ++bit)
      count = terms.if_then_else(terms.symbol(guard::BoolSymbol(first + bit)),
                                 terms.add(NumberTerm::literal(4 << bit), count), count);
    return count;
  };
  const Formula goal = terms.less(counter(0, 0), counter(12, 1));
  const guard::Verdict found = chain->ask({}, goal);
  ASSERT_EQ(found.answer, Answer::sat);
  EXPECT_TRUE(guard::Evaluator(terms).holds(goal, found.model));
  EXPECT_EQ(chain->stats().z3, 1U);
  EXPECT_LT(chain->stats().counted_work, 500'000U);
}

}  // namespace
}  // namespace heapsum::stage_turns_test
