// SPDX-License-Identifier: Apache-2.0
// Which references the facts tell apart. It remembers answers only to save queries, and none depends on that.
#pragma once

#include "path/calls.hpp"

namespace heapsum::unfold {

class Aliases {
 public:
  Aliases(Logic& logic, Facts& facts, Calls& calls) : logic_(logic), facts_(facts), calls_(calls) {}

  [[nodiscard]] bool is_known_false(const Expr& equation) const {
    return apart_.contains(equation);
  }

  bool are_apart(const Expr& holder, const Expr& other) {
    const Expr equation = logic_.same(holder, other);
    if (is_known_false(equation)) return true;
    tell_roots_apart();
    if (calls_.subtree_at(holder) != nullptr) tell_apart(holder);
    return is_known_false(equation) || (refutes(holder, equation) && facts_.note(apart_, equation));
  }

  /// Tells each root that the path has entered from the earlier ones. Before a fork, that serves both sides.
  void tell_roots_apart() {
    for (std::size_t i = 0; i < calls_.subtrees().size(); ++i)
      if (const Subtree& s = calls_.subtrees()[i]; s.is_awake && !s.calls.empty())
        tell_apart(s.root);
  }

 private:
  /// The holder has been entered or is about to be read, so the query may use what its own calls say.
  bool refutes(const Expr& holder, const Expr& goal) {
    if (is(goal, logic_.no)) return true;
    const Scope scope(facts_);
    calls_.wake(holder);
    facts_.add(goal);
    return facts_.check() == Answer::unsat;
  }

  void tell_apart(const Expr& root) {
    if (!calls_.is_object(root) || !facts_.note(tried_, root)) return;
    Exprs equations;
    for (const Expr& other : distinct_) equations.push_back(logic_.same(root, other));
    if (!refutes(root, logic_.any(equations))) return;
    for (const Expr& other : distinct_) {
      facts_.note(apart_, logic_.same(root, other));
      facts_.note(apart_, logic_.same(other, root));
    }
    facts_.append(distinct_, root);
  }

  Logic& logic_;
  Facts& facts_;
  Calls& calls_;
  ExprSet apart_;  // equations
  ExprSet tried_;
  Exprs distinct_;
};

}  // namespace heapsum::unfold
