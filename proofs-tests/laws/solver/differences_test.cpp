// SPDX-License-Identifier: Apache-2.0
// Differences and sums with known numbers, which wrap: the SAT core decides them alone, and bare Z3 is the judge.
#include <array>
#include <cstdint>
#include <limits>
#include <random>

#include <gtest/gtest.h>

#include <heapsum/solver/chain.hpp>

#include "laws/path_game.hpp"

namespace heapsum::differences_test {
namespace {

using guard::Answer;
using guard::Formula;
using guard::NumberTerm;

constexpr std::int32_t kGreatest = std::numeric_limits<std::int32_t>::max(),
                       kLeast = -kGreatest - 1;

class Comparisons {
 public:
  explicit Comparisons(guard::Terms& terms) : terms_(terms) {}

  /// Holds a symbol at an end of the range or near 0, where one number more or less matters.
  Formula pin(std::size_t which) {
    return terms_.equal(terms_.symbol(guard::NumberSymbol(which)), literal());
  }

  Formula next() {
    const bool is_difference = below(3) != 0;
    NumberTerm left = term(2), right = term(2);
    if (is_difference) {
      left = stepped(terms_.subtract(left, right));
      right = literal();
    }
    if (below(2) == 0) std::swap(left, right);
    const Formula f = below(2) == 0 ? terms_.less(left, right) : terms_.equal(left, right);
    return below(2) == 0 ? f : !f;
  }

 private:
  std::size_t below(std::size_t n) { return random_() % n; }
  NumberTerm literal() {
    constexpr std::array kEdges{0, 1, -1, 2, -2, kGreatest, kGreatest - 1, kLeast, kLeast + 1};
    return NumberTerm::literal(kEdges.at(below(kEdges.size())));
  }
  NumberTerm stepped(NumberTerm t) {
    while (below(3) == 0)
      t = below(2) == 0 ? terms_.add(t, literal()) : terms_.subtract(t, literal());
    return t;
  }
  NumberTerm term(int depth) {
    if (below(10) == 0) return literal();
    if (depth == 0 || below(3) != 0) return stepped(terms_.symbol(guard::NumberSymbol(below(3))));
    const Formula condition = terms_.symbol(guard::BoolSymbol(below(2)));
    const NumberTerm first = term(depth - 1);
    return stepped(terms_.if_then_else(condition, first, term(depth - 1)));
  }

  guard::Terms& terms_;
  std::mt19937 random_{52};
};

TEST(Differences, TheSatCoreAnswersThemLikeBareZ3) {
  guard::Terms terms;
  Comparisons comparisons(terms);
  const auto z3 = solver::make_bare_z3(terms);
  guard::Evaluator evaluator(terms);
  std::array<int, 2> answers{};
  for (std::size_t round = 0; round < 150; ++round) {
    const auto chain = solver::make_chain(terms, {.limits = {}, .reuse_models = false});
    guard::Path path;
    for (std::size_t i = 0; i < 8; ++i) {
      const Formula goal = i < 1 + round % 3 ? comparisons.pin(i) : comparisons.next();
      const guard::Verdict v = chain->ask(path, goal);
      ASSERT_EQ(v.answer, z3->ask(path, goal).answer) << round << ' ' << i;
      ++answers.at(v.answer == Answer::sat ? 1 : 0);
      if (v.answer != Answer::sat) continue;
      ASSERT_TRUE(testing::satisfies(evaluator, path, goal, v.model)) << round << ' ' << i;
      path = path.with(goal, v.model);
    }
    ASSERT_EQ(chain->stats().parts + chain->stats().z3, 0U) << round;
  }
  EXPECT_GT(answers[0], 150);
  EXPECT_GT(answers[1], 150);
}

// Three unknowns are beyond the theory of orders, for which x - y would be a fourth one.
TEST(Differences, OneBesideAnUnknownIsAnsweredLikeBareZ3) {
  guard::Terms terms;
  const auto symbol = [&](std::size_t n) { return terms.symbol(guard::NumberSymbol(n)); };
  const auto z3 = solver::make_bare_z3(terms);
  const Formula goal = terms.less(terms.subtract(symbol(0), symbol(1)), symbol(2));
  for (const std::int32_t third : {kLeast, 2, 3}) {
    const auto chain = solver::make_chain(terms, {.limits = {}, .reuse_models = false});
    const std::array values{5, 3, third};
    guard::Path path;
    for (std::size_t n = 0; n < values.size(); ++n) {
      const Formula pin = terms.equal(symbol(n), NumberTerm::literal(values.at(n)));
      path = path.with(pin, chain->ask(path, pin).model);
    }
    for (const Formula f : {goal, !goal})
      EXPECT_EQ(chain->ask(path, f).answer, z3->ask(path, f).answer) << third;
  }
}

TEST(Differences, AThousandStepsDownAreOneSum) {
  guard::Terms terms;
  const NumberTerm start = terms.symbol(guard::NumberSymbol(0)), one = NumberTerm::literal(1);
  const auto chain = solver::make_chain(terms, {.limits = {.effort = 100}});
  const Formula fixed = terms.equal(start, NumberTerm::literal(1000));
  const guard::Path path = guard::Path().with(fixed, chain->ask({}, fixed).model);
  NumberTerm left = start;
  for (int step = 0; step < 1000; ++step, left = terms.subtract(left, one))
    ASSERT_EQ(chain->ask(path, terms.less(left, one)).answer, Answer::unsat) << step;
  EXPECT_EQ(chain->ask(path, terms.less(left, one)).answer, Answer::sat);
}

}  // namespace
}  // namespace heapsum::differences_test
