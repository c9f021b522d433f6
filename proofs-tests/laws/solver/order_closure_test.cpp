// SPDX-License-Identifier: Apache-2.0
// The order closure, and the layer that it serves, answer as bare Z3 does while conjuncts come and go.
#include <random>

#include <gtest/gtest.h>

#include <heapsum/solver/chain.hpp>

#include "orders/order_closure.hpp"

namespace heapsum::order_closure_test {
namespace {

using guard::Answer;
using guard::Formula;
using guard::NumberTerm;
using solver::OrderClosure;

class Comparisons : public ::testing::Test {
 protected:
  NumberTerm symbol(std::size_t i) { return terms_.symbol(guard::NumberSymbol(i), type_); }

  /// One term in `other_one_in` is a literal or a sum; 0 stands for never.
  Formula drawn(unsigned other_one_in) {
    const auto term = [&] {
      const NumberTerm x = symbol(random_() % 5);
      if (other_one_in == 0 || random_() % other_one_in != 0) return x;
      const NumberTerm known = NumberTerm::literal(static_cast<std::int64_t>(random_() % 3));
      return random_() % 2 == 0 ? known : terms_.add(x, known);
    };
    while (true) {
      const NumberTerm left = term(), right = term();
      const Formula atom =
          random_() % 2 == 0 ? terms_.less(left, right) : terms_.equal(left, right);
      if (!atom.is_constant()) return random_() % 3 == 0 ? atom : !atom;
    }
  }

  guard::Terms terms_;
  std::unique_ptr<solver::Solver> z3_ = solver::make_bare_z3(terms_);
  std::mt19937 random_{1};
  guard::NumberType type_ = guard::NumberType::int32;
};

TEST_F(Comparisons, OfSymbolsAreRefutedExactlyWhereZ3RefutesThem) {
  type_ = guard::NumberType::int8;
  OrderClosure orders(terms_);
  std::vector<OrderClosure::Mark> marks;
  guard::Path path;
  int refuted = 0, apart = 0;
  constexpr int kRounds = 250;
  for (int round = 0; round < kRounds; ++round) {
    const Formula goal = drawn(0);
    marks.push_back(orders.mark());
    const OrderClosure::Sides sides = orders.add(goal).value();
    const bool is_refuted = orders.refuting_cycle(sides.left) != 0;
    ASSERT_EQ(z3_->ask(path, goal).answer, is_refuted ? Answer::unsat : Answer::sat) << round;
    path = path.with(goal, nullptr);
    refuted += is_refuted ? 1 : 0;
    if (!is_refuted) {
      const auto other = static_cast<OrderClosure::Node>(random_() % orders.size());
      const bool must_differ = orders.must_differ(sides.left, other);
      ASSERT_EQ(z3_->ask(path, terms_.equal(orders.term(sides.left), orders.term(other))).answer,
                must_differ ? Answer::unsat : Answer::sat)
          << round;
      apart += must_differ ? 1 : 0;
    }
    if (!is_refuted && marks.size() < 9) continue;
    const std::size_t kept = marks.size() - 1 - random_() % std::min<std::size_t>(marks.size(), 5);
    orders.undo(marks[kept]);
    marks.resize(kept);
    path = path.first(static_cast<std::uint32_t>(kept));
  }
  EXPECT_GT(refuted, kRounds / 10);
  EXPECT_GT(apart, kRounds / 10);
}

TEST_F(Comparisons, WithLiteralsAndSumsGetZ3sAnswerAndAModelFromTheChain) {
  const auto chain = solver::make_chain(terms_, {});
  guard::Evaluator evaluator(terms_);
  guard::Path path;
  int refuted = 0;
  constexpr int kRounds = 400;
  for (int round = 0; round < kRounds; ++round) {
    const Formula goal = drawn(8);
    const guard::Verdict verdict = chain->ask(path, goal);
    if (verdict.answer == Answer::sat) {
      path = path.with(goal, verdict.model);
      for (const Formula f : path.conjuncts())
        ASSERT_TRUE(evaluator.holds(f, verdict.model)) << round;
    } else {
      ASSERT_EQ(verdict.answer, Answer::unsat) << round;
      ASSERT_EQ(z3_->ask(path, goal).answer, Answer::unsat) << round;
      ++refuted;
    }
    if (path.size() > 8) path = path.first(static_cast<std::uint32_t>(random_() % 6));
  }
  EXPECT_GT(refuted, kRounds / 10);
}

TEST_F(Comparisons, OfLiteralsOrderTheSymbolsBetweenThem) {
  OrderClosure orders(terms_);
  const auto below = orders.add(terms_.less(symbol(0), NumberTerm::literal(3))).value();
  const auto above = orders.add(terms_.less(NumberTerm::literal(5), symbol(1))).value();
  EXPECT_TRUE(orders.must_differ(below.left, above.right));
  EXPECT_FALSE(orders.are_symbols(below));
  const auto wrong = orders.add(terms_.less(symbol(1), symbol(0))).value();
  EXPECT_NE(orders.refuting_cycle(wrong.left), 0U);
}

TEST_F(Comparisons, OfFloatsAndOfASixtyFifthTermAreLeftToOtherLayers) {
  OrderClosure orders(terms_);
  const auto real = [&](std::size_t i) {
    return terms_.symbol(guard::NumberSymbol(i), guard::NumberType::float64);
  };
  EXPECT_FALSE(orders.add(terms_.less(real(100), real(101))));
  const auto chain = solver::make_chain(terms_, {});
  guard::Path path;
  for (std::size_t i = 1; i < 80; ++i) {
    const Formula step = terms_.less(symbol(i), symbol(i - 1));
    EXPECT_EQ(orders.add(step).has_value(), i < OrderClosure::kMostNodes) << i;
    const guard::Verdict verdict = chain->ask(path, step);
    ASSERT_EQ(verdict.answer, Answer::sat) << i;
    path = path.with(step, verdict.model);
    EXPECT_EQ(chain->ask(path, terms_.less(symbol(0), symbol(i))).answer, Answer::unsat) << i;
  }
}

}  // namespace
}  // namespace heapsum::order_closure_test
