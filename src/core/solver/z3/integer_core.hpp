// SPDX-License-Identifier: Apache-2.0
// Z3 on linear integer arithmetic (integer_translation.hpp), which is many times faster than on bit vectors where it applies.
//
// Promise: `unsat` is right for the bit-vector query. The values of a `sat` are a guess, which the caller must check.
#pragma once

#include <functional>
#include <memory>
#include <span>
#include <vector>

#include <heapsum/guard/formula.hpp>

#include "question.hpp"
#include "sat/sat_core.hpp"
#include "z3/long_queries.hpp"
#include "z3/shared_context.hpp"

namespace heapsum::solver {

class IntegerCore {
 public:
  /// For a try before bit vectors: few queries that need more are decided at all.
  static constexpr unsigned kEffortOfTry = 10;

  /// `effort` is that of Limits. The work of long queries, answered or not, is added to `counted_work`, as in Stats.
  explicit IntegerCore(const guard::Terms& terms, unsigned effort = kEffortOfTry,
                       SharedContext* shared = nullptr, std::uint64_t* counted_work = nullptr);
  ~IntegerCore();
  IntegerCore(const IntegerCore&) = delete;
  IntegerCore& operator=(const IntegerCore&) = delete;

  /// Of `q.sent`. Bounds of floats do not count. If it is unsat, `core` gets conjuncts that contradict each other.
  /// A try may take up to `effort`. If that does not suffice, the reason is kTooMuchWork.
  Found solve(const Question& q, std::span<const Bound> bounds = {},
              std::vector<guard::Formula>* core = nullptr, unsigned effort = kEffortOfTry);
  /// Seeks a model in which no sum overflows, and never returns unsat. Each overflow is a case split for `solve`, so this
  /// succeeds on much longer chains of sums.
  Found solve_without_overflow(const Question& q, std::span<const Bound> bounds = {});

 private:
  class Session;
  Found in_session(const std::function<Found(Session&)>& ask);

  const guard::Terms& terms_;
  unsigned effort_;
  SharedContext* shared_;
  LongQueries long_queries_;
  std::unique_ptr<Session> session_;
};

}  // namespace heapsum::solver
