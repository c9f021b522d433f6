// SPDX-License-Identifier: Apache-2.0
// A least model is put together from independent constraint sets that the thread remembers. Z3 judges it on the whole path.
#include <cstdint>
#include <limits>
#include <vector>

#include <gtest/gtest.h>
#include <rapidcheck.h>

#include <heapsum/solver/chain.hpp>

namespace heapsum::least_models_test {
namespace {

using guard::Answer;
using guard::Formula;
using guard::NumberSymbol;
using guard::NumberTerm;
using guard::Path;

constexpr std::size_t kSymbols = 6;

/// Few forms, so that sets repeat under other names, and in other orders of their symbols.
Formula some_test(guard::Terms& terms) {
  const auto symbol = [&] {
    return terms.symbol(NumberSymbol(*rc::gen::resize(100, rc::gen::inRange(0UZ, kSymbols))));
  };
  const NumberTerm x = symbol(), y = symbol();
  const NumberTerm n = NumberTerm::literal(*rc::gen::element(-2, 0, 3));
  const Formula f =
      *rc::gen::element(terms.less(x, y), terms.less(x, n), terms.equal(terms.add(x, y), n),
                        terms.less(terms.subtract(x, y), n));
  return *rc::gen::arbitrary<bool>() ? f : !f;
}

/// In the order 0, 1, …, greatest, -1, …, least.
Formula comes_before(guard::Terms& terms, NumberTerm x, std::int64_t value) {
  const Formula is_natural = !terms.less(x, NumberTerm::literal(0));
  const NumberTerm n = NumberTerm::literal(value);
  return value >= 0 ? terms.both(is_natural, terms.less(x, n))
                    : terms.either(is_natural, terms.less(n, x));
}

TEST(LeastModels, GiveEachNumberTheLeastValueThatTheEarlierOnesLeave) {
  guard::Terms terms;
  const auto z3 = solver::make_bare_z3(terms);
  EXPECT_TRUE(rc::check([&] {
    Path path;
    for (int tests = *rc::gen::element(1, 2, 3, 4); tests > 0; --tests)
      path = path.with(some_test(terms), nullptr);
    const guard::Verdict least = solver::canonical_model(terms, path, 0);
    RC_ASSERT(least.answer == z3->ask(path, guard::yes()).answer);
    if (least.answer != Answer::sat) return;
    // No model agrees with it on the first symbols, and has a smaller value for the next.
    Formula agrees = guard::yes(), is_smaller = guard::no();
    for (std::size_t i = 0; i < kSymbols; ++i) {
      const NumberTerm x = terms.symbol(NumberSymbol(i));
      const std::int64_t value = least.model->value(NumberSymbol(i));
      is_smaller = terms.either(is_smaller, terms.both(agrees, comes_before(terms, x, value)));
      agrees = terms.both(agrees, terms.equal(x, NumberTerm::literal(value)));
    }
    RC_ASSERT(z3->ask(path, agrees).answer == Answer::sat);
    RC_ASSERT(z3->ask(path, is_smaller).answer == Answer::unsat);
  }));
}

TEST(LeastModels, OfOneFormDifferByTheTypesOfTheirSymbols) {
  const auto least_summand = [](guard::NumberType type) {
    guard::Terms terms;
    const NumberTerm x = terms.symbol(NumberSymbol(0), type),
                     y = terms.symbol(NumberSymbol(1), type);
    const Path path = Path().with(terms.equal(terms.add(x, y), NumberTerm::literal(200)), nullptr);
    return solver::canonical_model(terms, path, 0).model->value(NumberSymbol(0), type);
  };
  EXPECT_EQ(least_summand(guard::NumberType::int32), 0);
  EXPECT_EQ(least_summand(guard::NumberType::int8), 200 - std::numeric_limits<std::int8_t>::max());
}

}  // namespace
}  // namespace heapsum::least_models_test
