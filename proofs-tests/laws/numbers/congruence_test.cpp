// SPDX-License-Identifier: Apache-2.0
// Laws of congruence: a core that it finds has no model, as Z3 says, and none of its formulas can be left out.
#include "../../../src/core/solver/parts/congruence.hpp"

#include <random>
#include <set>
#include <vector>

#include <gtest/gtest.h>

#include <heapsum/solver/chain.hpp>

#include "generate/float_literals.hpp"

namespace heapsum::congruence_test {
namespace {

using guard::Formula;
using guard::NumberKind;
using guard::NumberTerm;
using Formulas = std::set<Formula>;

struct Congruences : ::testing::Test {
  guard::Terms terms;
  NumberTerm a = symbol(0), b = symbol(1), x = symbol(2), y = symbol(3);

  NumberTerm symbol(std::size_t i) { return terms.symbol(guard::NumberSymbol(i)); }
  static NumberTerm n(std::int64_t value) { return NumberTerm::literal(value); }
  Formulas core(const Formulas& of) {
    const auto found = solver::core_by_congruence(terms, std::vector(of.begin(), of.end()));
    return {found.begin(), found.end()};
  }
};

TEST_F(Congruences, EqualHashesAreInOneBucket) {
  const NumberTerm hash = terms.bit_xor(x, terms.shift_unsigned(x, n(16)));
  const Formulas needed{terms.equal(a, hash), terms.equal(y, n(16)),
                        terms.equal(terms.bit_and(hash, terms.subtract(y, n(1))), n(4)),
                        !terms.equal(terms.bit_and(n(15), a), n(4))};
  Formulas all = needed;
  all.insert({!terms.equal(a, b), terms.less(b, x)});
  EXPECT_EQ(core(all), needed);
}

TEST_F(Congruences, OperandsChangePlacesOnlyWhereTheOperationCommutes) {
  const auto swapped = [&](NumberKind kind) {
    return core({terms.equal(a, y), terms.equal(b, x),
                 !terms.equal(terms.apply(kind, a, b), terms.apply(kind, x, y))});
  };
  EXPECT_EQ(swapped(NumberKind::multiply).size(), 3U);
  EXPECT_TRUE(swapped(NumberKind::divide).empty());
}

TEST_F(Congruences, FloatsThatAreEqualMayBeTwoZeros) {
  const NumberTerm p = terms.symbol(guard::NumberSymbol(4), guard::NumberType::float64),
                   q = terms.symbol(guard::NumberSymbol(5), guard::NumberType::float64);
  EXPECT_TRUE(core({terms.equal(p, q),
                    !terms.equal(terms.divide(testing::d(1), p), terms.divide(testing::d(1), q))})
                  .empty());
}

TEST_F(Congruences, ACoreHasNoModelAndNothingToSpare) {
  constexpr NumberKind kKinds[] = {NumberKind::add, NumberKind::subtract, NumberKind::bit_and,
                                   NumberKind::shift_left};
  std::mt19937 random(19);
  const auto z3 = solver::make_bare_z3(terms);
  int cores = 0;
  for (int round = 0; round < 600; ++round) {
    std::vector<NumberTerm> pool{a, b, x, n(1), n(2)};
    const auto any = [&] { return pool[random() % pool.size()]; };
    while (pool.size() < 11) pool.push_back(terms.apply(kKinds[random() % 4], any(), any()));
    Formulas all;
    for (int i = 0; i < 6; ++i)
      all.insert(i < 4 ? terms.equal(any(), any()) : !terms.equal(any(), any()));
    const Formulas found = core(all);
    if (found.empty()) continue;
    ++cores;
    Formula together = guard::yes();
    for (const Formula f : found) {
      together = terms.both(together, f);
      Formulas rest = found;
      rest.erase(f);
      EXPECT_TRUE(all.contains(f) && core(rest).empty()) << round;
    }
    ASSERT_EQ(z3->ask({}, together).answer, guard::Answer::unsat) << round;
  }
  EXPECT_GT(cores, 100);
}

}  // namespace
}  // namespace heapsum::congruence_test
