// SPDX-License-Identifier: Apache-2.0
// A law of the bit-blaster: the circuit of a term has the term's value and no other. The judge is evaluation.
#include "bits/bit_core.hpp"

#include <array>
#include <memory>
#include <random>
#include <vector>

#include <gtest/gtest.h>

#include <heapsum/guard/model.hpp>

#include "../../../src/core/solver/support.hpp"

namespace heapsum::bit_core_test {
namespace {

using guard::Answer;
using guard::Formula;
using guard::NumberKind;
using guard::NumberTerm;
using guard::NumberType;

constexpr std::array kTypes{NumberType::uint16, NumberType::uint16, NumberType::int8,
                            NumberType::int16,  NumberType::int32,  NumberType::int64};
constexpr std::array kOfTerms{NumberKind::add, NumberKind::subtract, NumberKind::bit_and,
                              NumberKind::bit_or, NumberKind::bit_xor};
constexpr std::array kByLiteral{NumberKind::multiply,    NumberKind::divide,
                                NumberKind::remainder,   NumberKind::shift_left,
                                NumberKind::shift_right, NumberKind::shift_unsigned};

class Sample {
 public:
  explicit Sample(unsigned seed) : random_(seed) {
    for (std::size_t i = 0; i < kTypes.size(); ++i) {
      const std::int64_t value = value_of(kTypes.at(i));
      model_->set(guard::NumberSymbol(i), value);
      pins_.push_back(terms_.equal(symbol(i), literal(value, symbol(i).width())));
    }
  }

  /// Returns the claim that a random term has the value that evaluation gives it.
  Formula true_claim() {
    const NumberTerm t = term(4, one_of(std::array{NumberType::int32, NumberType::int64}));
    return terms_.equal(t, literal(guard::Evaluator(terms_).value(t, model_), t.width()));
  }

  Answer answer(Formula goal) {
    solver::Question q;
    q.sent = pins_;
    q.goal = goal;
    q.unknowns = solver::Supports(terms_).unknowns(pins_, goal);
    return core_.solve(q, nullptr).answer;
  }

 private:
  template <typename T, std::size_t kCount>
  T one_of(const std::array<T, kCount>& all) {
    return all.at(random_() % kCount);
  }
  static NumberTerm literal(std::int64_t n, NumberType width) {
    return width == NumberType::int64 ? NumberTerm::wide(n) : NumberTerm::literal(n);
  }
  NumberTerm symbol(std::size_t i) { return terms_.symbol(guard::NumberSymbol(i), kTypes.at(i)); }

  std::int64_t value_of(NumberType type) {
    const auto [least, greatest] = guard::range_of(type);
    const std::int64_t any = std::uniform_int_distribution(least, greatest)(random_);
    return one_of(std::to_array<std::int64_t>({least, greatest, 0, any, any % 100}));
  }

  NumberTerm term(int depth, NumberType width) {
    if (depth == 0) return terms_.convert(symbol(random_() % kTypes.size()), width);
    const NumberTerm a = term(depth - 1, width);
    const NumberTerm b =
        random_() % 3 == 0 ? literal(value_of(width), width) : term(depth - 1, width);
    const NumberTerm small = literal(static_cast<std::int64_t>(1 + random_() % 70), width);
    switch (random_() % 4) {
      case 0: return terms_.apply(one_of(kOfTerms), a, b);
      case 1: return terms_.apply(one_of(kByLiteral), a, small);
      case 2: return terms_.if_then_else(terms_.less(a, b), a, term(depth - 1, width));
      default: return terms_.convert(terms_.convert(a, one_of(kTypes)), width);
    }
  }

  std::mt19937_64 random_;
  guard::Terms terms_;
  solver::BitCore core_{terms_, {}};
  std::shared_ptr<guard::Model> model_ = std::make_shared<guard::Model>();
  std::vector<Formula> pins_;
};

TEST(BitBlaster, ACircuitHasTheValueOfItsTermAndNoOther) {
  for (unsigned seed = 0; seed < 500; ++seed) {
    Sample sample(seed);
    for (int shared = 0; shared < 4; ++shared) {
      const Formula claim = sample.true_claim();
      ASSERT_EQ(sample.answer(claim), Answer::sat) << "seed " << seed;
      ASSERT_EQ(sample.answer(!claim), Answer::unsat) << "seed " << seed;
    }
  }
}

}  // namespace
}  // namespace heapsum::bit_core_test
