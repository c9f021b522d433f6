// SPDX-License-Identifier: Apache-2.0
// Z3, kept from question to question: one scope per conjunct, so that a question that shares its
// first conjuncts with the one before pays for the rest only. What is too much work there is asked
// again of a new Z3, and what speaks of floats or is large only there, so that what was asked before does not
// matter. No exception of Z3's leaves it.
#pragma once

#include <functional>
#include <memory>
#include <span>
#include <vector>

#include <heapsum/guard/formula.hpp>
#include <heapsum/solver/chain.hpp>

#include "question.hpp"
#include "sat/sat_core.hpp"
#include "z3/long_queries.hpp"
#include "z3/shared_context.hpp"

namespace heapsum::solver {

/// The counted work of a turn in which Z3 has found no answer.
constexpr std::uint64_t work_of_lost_turn(unsigned effort) { return 500 * std::uint64_t{effort}; }

class Z3Core {
 public:
  /// The work of the answered queries that are long, or have floats or large circuits, is added to `counted_work`, as in Stats.
  /// Only the small queries of `solve_apart` use the shared context.
  Z3Core(const guard::Terms& terms, const Limits& limits, std::uint64_t* counted_work = nullptr,
         SharedContext* shared = nullptr);
  ~Z3Core();
  Z3Core(const Z3Core&) = delete;
  Z3Core& operator=(const Z3Core&) = delete;

  Found solve(const Question& q, std::span<const Bound> bounds = {});
  /// Of a few conjuncts, each question by itself. Where they contradict each other, `core` are some that do.
  Found solve_apart(const Question& q, std::vector<guard::Formula>& core);
  /// Forgets everything: the next answer depends on its question alone.
  void restart();
  /// Drops what Z3's solver has been told and has learned. Keeps the context, which takes milliseconds to create.
  void forget();

 private:
  class Session;
  std::unique_ptr<Session> new_session(SharedContext* shared = nullptr) const;
  [[nodiscard]] unsigned effort(const Question& q) const;
  Found asked(const Question& q, std::span<const Bound> bounds);
  Found asked_apart(const Question& q, std::vector<guard::Formula>& core);
  Found asked_afresh(const Question& q, const std::function<Found(Session&)>& ask);
  Found asked_in_session(const std::function<Found(Session&)>& ask);
  Found guarded(const std::function<Found()>& ask);
  const guard::Terms* terms_;
  Limits limits_;
  std::uint64_t* counted_work_;
  SharedContext* shared_;
  LongQueries long_queries_;
  std::unique_ptr<Session> session_;
};

}  // namespace heapsum::solver
