// SPDX-License-Identifier: Apache-2.0
// What one level of each recursion shows about the whole structure. These complete a plan whose roots are chosen, and throw a
// `Misfit` where the plan must not be used.
#pragma once

#include "invariant/level.hpp"
#include "logic/facts.hpp"

namespace heapsum::unfold {

class Shapes {
 public:
  /// `roots` has the receiver and the arguments of the entry.
  Shapes(Logic& logic, Plan& plan, Exprs roots);

  /// Gives each parameter that only ever gets keys their class as its type.
  void narrow_parameters();
  /// Returns false unless the sentinel ends each recursion, and none follows its links. Fills `unread_of_end`.
  bool has_plain_end();
  /// Sets `root`, `is_tree` and `visiting`.
  void find_tree();

  /// The invariants themselves, with the facts that hold of their reads.
  [[nodiscard]] Level top(const std::function<void(Hooks&)>& change = {}) const;
  [[nodiscard]] Level level(RecursionId id, const std::function<void(Hooks&)>& change = {}) const;
  [[nodiscard]] Expr types_of_top(const Level& top) const;
  /// A query without an answer shows nothing.
  bool shows(const Expr& claim, const Expr& given);

 private:
  struct Visits;

  bool ignores_in_end(RecursionId id, const Field& f);
  [[nodiscard]] Expr is_good(RecursionId id, const Exprs& results) const;
  /// A good call has made a good call on each child, and the invariants need one on the root.
  bool is_whole(RecursionId id);
  void find_root();
  void check_implied_walks() const;
  void check_visits();
  [[nodiscard]] Visits visits_of(std::optional<RecursionId> id) const;

  Logic& logic_;
  Plan& plan_;
  const syntax::Program& program_;
  Exprs roots_;
  Limits limits_{.of_solver = {.effort = solver::kBriefEffort}};
  Costs costs_;
  std::optional<Facts> facts_;
  std::optional<Expr> start_;  // the content of `Plan::root`
};

}  // namespace heapsum::unfold
