// SPDX-License-Identifier: Apache-2.0
// Laws of linear integer arithmetic: what it refutes has no model as bit vectors. The judges are evaluation and Z3.
#include "../../../src/core/solver/z3/integer_core.hpp"

#include <algorithm>
#include <array>
#include <memory>
#include <random>
#include <vector>

#include <gtest/gtest.h>

#include <heapsum/guard/model.hpp>
#include <heapsum/solver/chain.hpp>

#include "../../../src/core/solver/support.hpp"
#include "samples.hpp"

namespace heapsum::integer_core_test {
namespace {

using guard::Answer;
using guard::Formula;
using guard::NumberKind;
using guard::NumberTerm;
using guard::NumberType;

constexpr std::array kBinary{
    NumberKind::add,        NumberKind::subtract,    NumberKind::multiply,      NumberKind::divide,
    NumberKind::remainder,  NumberKind::bit_and,     NumberKind::bit_or,        NumberKind::bit_xor,
    NumberKind::shift_left, NumberKind::shift_right, NumberKind::shift_unsigned};

struct LinearIntegers : ::testing::Test {
  guard::Terms terms;
  solver::IntegerCore integers{terms};
  std::vector<Formula> core;
  NumberTerm x = symbol(0), y = symbol(1), z = symbol(2);

  NumberTerm symbol(std::size_t i, NumberType type = NumberType::int32) {
    return terms.symbol(guard::NumberSymbol(i), type);
  }
  static NumberTerm n(std::int64_t value, NumberType type = NumberType::int32) {
    return type == NumberType::int64 ? NumberTerm::wide(value) : NumberTerm::literal(value);
  }
  solver::Found solve(const std::vector<Formula>& conjuncts,
                      const std::vector<solver::Bound>& bounds = {}) {
    solver::Question q;
    q.sent = conjuncts;
    q.unknowns = solver::Supports(terms).unknowns(conjuncts, guard::yes());
    return integers.solve(q, bounds, &core);
  }

  /// With the operands fixed, the true result of the term is not refuted.
  void expect_admitted(NumberTerm t, const std::array<NumberTerm, 2>& operands,
                       const std::array<std::int64_t, 2>& values) {
    const auto model = std::make_shared<guard::Model>();
    std::vector<Formula> conjuncts;
    for (std::size_t i = 0; i < operands.size(); ++i) {
      model->set(guard::NumberSymbol(terms.node(operands.at(i)).symbol), values.at(i));
      conjuncts.push_back(terms.equal(operands.at(i), n(values.at(i), operands.at(i).width())));
    }
    const std::int64_t result = guard::Evaluator(terms).value(t, model);
    conjuncts.push_back(terms.equal(t, n(result, t.width())));
    EXPECT_NE(solve(conjuncts).answer, Answer::unsat)
        << values[0] << " and " << values[1] << " give " << result;
  }
};

std::vector<std::int64_t> edges_of(NumberType type) {
  const guard::IntRange all = guard::range_of(type);
  return {all.least, all.least / 2 - 1,    -7,          -1, 0, 1, 2, 3, 6, 7,
          33,        all.greatest / 2 + 1, all.greatest};
}

TEST_F(LinearIntegers, AdmitTheResultOfEachOperationAtTheEdges) {
  testing::Sampler sampler;
  for (const NumberType type : {NumberType::int32, NumberType::int64}) {
    const std::array operands{symbol(3, type), symbol(4, type)};
    for (const NumberKind kind : kBinary) {
      SCOPED_TRACE(guard::operation(kind).text);
      for (const std::int64_t a : edges_of(type))
        for (const std::int64_t b : edges_of(type)) {
          if (!sampler.takes()) continue;
          expect_admitted(terms.apply(kind, operands[0], operands[1]), operands, {a, b});
          expect_admitted(terms.apply(kind, operands[0], n(b, type)), operands, {a, b});
        }
    }
  }
}

TEST_F(LinearIntegers, AdmitTheResultOfEachConversionAtTheEdges) {
  for (const NumberType type : {NumberType::int32, NumberType::int64}) {
    const std::array operands{symbol(3, type), symbol(4, type)};
    for (const std::int64_t a : edges_of(type)) {
      expect_admitted(terms.apply(NumberKind::absolute, operands[0]), operands, {a, 0});
      for (const NumberType to : {NumberType::int8, NumberType::int16, NumberType::uint16,
                                  NumberType::int32, NumberType::int64})
        expect_admitted(terms.convert(operands[0], to), operands, {a, 0});
    }
  }
}

TEST_F(LinearIntegers, ACoreHasNoModelAsBitVectors) {
  std::seed_seq seed{23};
  std::mt19937 random(seed);
  const auto z3 = solver::make_bare_z3(terms, {.effort = 100});
  int confirmed = 0;
  for (int round = 0; round < testing::sampled(1000); ++round) {
    std::vector<NumberTerm> pool{x, y, z, n(0), n(1), n(2), n(6)};
    const auto any = [&] { return pool[random() % pool.size()]; };
    while (pool.size() < 11) {
      const NumberKind kind = kBinary.at(random() % kBinary.size());
      const NumberTerm left = any();
      pool.push_back(terms.apply(kind, left, any()));
    }
    std::vector<Formula> all;
    while (all.size() < 6) {
      const NumberTerm left = any();
      const Formula f = terms.less(left, any());
      if (!f.is_constant()) all.push_back(random() % 2 == 0 ? f : !f);
    }
    if (solve(all).answer != Answer::unsat) continue;
    Formula together = guard::yes();
    for (const Formula f : core) {
      EXPECT_GT(std::ranges::count(all, f), 0);
      together = terms.both(together, f);
    }
    const Answer judged = z3->ask({}, together).answer;
    ASSERT_NE(judged, Answer::sat) << round;
    confirmed += judged == Answer::unsat ? 1 : 0;
  }
  EXPECT_GT(confirmed, testing::sampled(200));
}

TEST_F(LinearIntegers, TheMiddleOfARangeIsInIt) {
  const NumberTerm middle = terms.add(x, terms.divide(terms.subtract(y, x), n(2)));
  const std::vector needed{!terms.less(x, n(0)), terms.less(x, y), !terms.less(middle, y)};
  std::vector<Formula> all = needed;
  all.push_back(terms.less(z, n(7)));
  ASSERT_EQ(solve(all).answer, Answer::unsat);
  EXPECT_EQ(core, needed);
}

TEST_F(LinearIntegers, BoundsRestrictTheValues) {
  const std::vector overflows{terms.less(n(0), x), terms.less(terms.add(x, x), n(0))};
  const solver::Unknown unknown(guard::NumberSymbol(0), NumberType::int32);
  constexpr std::int64_t kLeast = std::int64_t{1} << 30U;
  EXPECT_EQ(solve(overflows, {{unknown, 0, kLeast - 1}}).answer, Answer::unsat);
  EXPECT_EQ(solve(overflows, {{unknown, 0, kLeast}}).values, std::vector{kLeast});
}

}  // namespace
}  // namespace heapsum::integer_core_test
