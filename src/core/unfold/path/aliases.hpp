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

  /// The method is about to read or write a field of the holder, which wakes it.
  bool are_apart(const Expr& holder, const Expr& other) {
    const Expr equation = logic_.same(holder, other);
    if (is_known_false(equation)) return true;
    calls_.wake(holder);
    tell_roots_apart();
    return is_known_false(equation) || (facts_.refutes(equation) && facts_.note(apart_, equation));
  }

  /// Tells each root that the path has entered since the last call from the earlier ones, with one query. Before a fork, that
  /// serves both sides.
  void tell_roots_apart() {
    for (const Subtree& subtree : calls_.subtrees()) {
      const Expr& root = subtree.root;
      if (!subtree.is_awake || subtree.calls.empty() || !calls_.is_object(root) ||
          !facts_.note(tried_, root))
        continue;
      Exprs equations;
      for (const Expr& other : distinct_) equations.push_back(logic_.same(root, other));
      if (!facts_.refutes(logic_.any(equations))) continue;
      for (const Expr& other : distinct_) {
        facts_.note(apart_, logic_.same(root, other));
        facts_.note(apart_, logic_.same(other, root));
      }
      facts_.append(distinct_, root);
    }
  }

 private:
  Logic& logic_;
  Facts& facts_;
  Calls& calls_;
  ExprSet apart_;  // equations
  ExprSet tried_;
  Exprs distinct_;
};

}  // namespace heapsum::unfold
