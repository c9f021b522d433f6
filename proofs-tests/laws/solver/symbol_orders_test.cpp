// SPDX-License-Identifier: Apache-2.0
// Comparisons between symbols: the transitive closure answers as bare Z3 does, and the conjuncts that it blames contradict each other.
#include <random>

#include <gtest/gtest.h>

#include <heapsum/solver/chain.hpp>

#include "aliases/symbol_orders.hpp"

namespace heapsum::symbol_orders_test {
namespace {

using guard::Formula;

TEST(SymbolOrders, AreRefutedExactlyWhereZ3RefutesThem) {
  guard::Terms terms;
  const auto z3 = solver::make_bare_z3(terms);
  solver::aliases::SymbolOrders orders(terms);
  std::mt19937 random(1);
  const auto symbol = [&] {
    return terms.symbol(guard::NumberSymbol(random() % 5), guard::NumberType::int8);
  };
  int refuted = 0;
  constexpr int kRounds = 150;
  for (int round = 0; round < kRounds; ++round) {
    std::vector<Formula> conjuncts;
    orders.begin();
    while (conjuncts.size() < 6) {
      const guard::NumberTerm left = symbol(), right = symbol();
      const Formula atom = random() % 2 == 0 ? terms.less(left, right) : terms.equal(left, right);
      if (atom.is_constant()) continue;
      conjuncts.push_back(random() % 3 == 0 ? atom : !atom);
      ASSERT_TRUE(orders.add(conjuncts.back(), std::uint64_t{1} << (conjuncts.size() - 1)));
    }
    const std::optional<solver::aliases::Why> blamed = orders.conflict();
    Formula all = guard::yes();
    for (std::size_t i = 0; i < conjuncts.size(); ++i)
      if (!blamed || (*blamed >> i & 1U) != 0) all = terms.both(all, conjuncts[i]);
    ASSERT_EQ(z3->ask({}, all).answer, blamed ? guard::Answer::unsat : guard::Answer::sat) << round;
    refuted += blamed ? 1 : 0;
  }
  EXPECT_GT(refuted, kRounds / 10);
  EXPECT_LT(refuted, kRounds - kRounds / 10);
}

TEST(SymbolOrders, LeaveLiteralsSumsAndFloatsToTheChain) {
  guard::Terms terms;
  solver::aliases::SymbolOrders orders(terms);
  const guard::NumberTerm x = terms.symbol(guard::NumberSymbol(0)),
                          y = terms.symbol(guard::NumberSymbol(1));
  const auto real = [&](std::size_t i) {
    return terms.symbol(guard::NumberSymbol(i), guard::NumberType::float64);
  };
  orders.begin();
  EXPECT_FALSE(orders.add(terms.less(x, guard::NumberTerm::literal(1)), 0));
  EXPECT_FALSE(orders.add(terms.less(terms.add(x, y), y), 0));
  EXPECT_FALSE(orders.add(terms.less(real(2), real(3)), 0));
}

}  // namespace
}  // namespace heapsum::symbol_orders_test
