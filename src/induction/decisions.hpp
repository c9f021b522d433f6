// SPDX-License-Identifier: Apache-2.0
// What a path decides, and what it is told.
#pragma once

#include <optional>
#include <utility>
#include <vector>

#include <heapsum/guard/model.hpp>
#include <heapsum/guard/oracle.hpp>
#include <heapsum/solver/integers.hpp>

#include "state.hpp"

namespace heapsum::induction {

class Decisions {
 public:
  /// `integers` is asked before the oracle, unless it is null.
  Decisions(guard::Terms& terms, guard::Oracle& oracle, solver::IntegerRefuter* integers)
      : terms_(terms), oracle_(oracle), integers_(integers), evaluator_(terms) {}

  /// The state where f holds, and where it does not; without one where that cannot be.
  std::pair<std::optional<State>, std::optional<State>> fork(State s, Formula f);
  /// The state where f holds, where that can be.
  std::optional<State> only(State s, Formula f);
  [[nodiscard]] bool may_hold(const State& s, Formula f);
  /// f is true of all that the state stands for.
  void learn(State& s, Formula f);
  /// While `facts` is not null, no query is made: each side of a decision may be, and what is learnt goes there.
  void collect_into(std::vector<Formula>* facts) { facts_ = facts; }
  [[nodiscard]] std::uint64_t integer_queries() const { return integer_queries_; }
  [[nodiscard]] std::uint64_t unanswered() const { return unanswered_; }

 private:
  guard::Verdict ask(const State& s, Formula f);

  guard::Terms& terms_;
  guard::Oracle& oracle_;
  solver::IntegerRefuter* integers_;
  std::uint64_t integer_queries_ = 0, unanswered_ = 0;
  guard::Evaluator evaluator_;
  std::vector<Formula>* facts_ = nullptr;
};

}  // namespace heapsum::induction
