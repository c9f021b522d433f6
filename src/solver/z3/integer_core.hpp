// SPDX-License-Identifier: Apache-2.0
// Z3 on linear integer arithmetic (integer_translation.hpp), which is many times faster than on bit vectors where it applies.
//
// Promise: `unsat` is right for the bit-vector query. The values of a `sat` are a guess, which the caller must check.
#pragma once

#include <memory>
#include <span>
#include <vector>

#include <heapsum/guard/formula.hpp>

#include "question.hpp"
#include "sat/sat_core.hpp"
#include "z3/shared_context.hpp"

namespace heapsum::solver {

class IntegerCore {
 public:
  /// For a try before bit vectors: few queries that need more are decided at all.
  static constexpr unsigned kEffortOfTry = 10;

  /// `effort` is that of Limits.
  explicit IntegerCore(const guard::Terms& terms, unsigned effort = kEffortOfTry,
                       SharedContext* shared = nullptr);
  ~IntegerCore();
  IntegerCore(const IntegerCore&) = delete;
  IntegerCore& operator=(const IntegerCore&) = delete;

  /// Of `q.sent`. Only bounds of integers count. If it is unsat, `core` gets conjuncts that contradict each other.
  Found solve(const Question& q, std::span<const Bound> bounds = {},
              std::vector<guard::Formula>* core = nullptr);

 private:
  class Session;
  const guard::Terms& terms_;
  unsigned effort_;
  SharedContext* shared_;
  std::unique_ptr<Session> session_;
};

}  // namespace heapsum::solver
