// SPDX-License-Identifier: Apache-2.0
// The counted work follows Z3's steps once queries are long, also where Z3 finds no answer.
#include <gtest/gtest.h>

#include "../../../src/core/solver/support.hpp"
#include "../../../src/core/solver/z3/integer_core.hpp"

namespace heapsum::long_queries_test {
namespace {

/// Asks whether a chain of products and quotients can end in each of some values.
std::uint64_t work_for(int links, int queries) {
  guard::Terms terms;
  std::uint64_t work = 0;
  solver::IntegerCore integers(terms, solver::IntegerCore::kEffortOfTry, nullptr, &work);
  guard::NumberTerm a = terms.symbol(guard::NumberSymbol(0U), guard::NumberType::int64);
  guard::NumberTerm b = terms.symbol(guard::NumberSymbol(1U), guard::NumberType::int64);
  for (int i = 0; i < links; ++i) {
    const guard::NumberTerm product = terms.multiply(a, b);
    a = terms.add(product, terms.divide(a, b));
    b = terms.add(b, a);
  }
  for (int i = 0; i < queries; ++i) {
    solver::Question q;
    q.sent = {terms.equal(a, guard::NumberTerm::wide(4711 + i))};
    q.unknowns = solver::Supports(terms).unknowns(q.sent, guard::yes());
    integers.solve(q);
  }
  return work;
}

TEST(LongQueries, AreChargedTheSameEachTimeAndShortOnesKeepTheirFlatRate) {
  EXPECT_EQ(work_for(0, 100), 0U);
  const std::uint64_t work = work_for(30, 6);
  EXPECT_GT(work, 6 * solver::kWorkOfZ3);
  EXPECT_EQ(work_for(30, 6), work);
}

}  // namespace
}  // namespace heapsum::long_queries_test
