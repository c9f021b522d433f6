// SPDX-License-Identifier: Apache-2.0
// Model-based projection of a formula about one level of a subtree onto what lies outside that subtree.
//
// *Inner* terms are the links of the root, all that is read through them, and the constants that the caller names. The result
// has no inner term, and holds in the model. It implies that the root's links can be set, to null, to outer objects or to new
// ones, so that the formula holds.
#pragma once

#include "lemmas/linear.hpp"
#include "logic/rewriter.hpp"

namespace heapsum::unfold {

/// The values of terms in a model, with values for further constants.
class Valuation {
 public:
  Valuation(Logic& logic, const z3::model& model)
      : logic_(logic), model_(model), rewriter_(logic) {}

  void put(const Exprs& constants, const Exprs& values) { rewriter_.put(constants, values); }
  Expr operator()(const Expr& e);
  Exprs operator()(const Exprs& all);
  bool holds(const Expr& e) { return is((*this)(e), logic_.yes); }

 private:
  Logic& logic_;
  const z3::model& model_;
  Rewriter rewriter_;
  ExprMap<Expr> values_;
};

struct Projected {
  Exprs conjuncts;
  bool sets_links = false;  // else the root's links may be anything
};

struct Subject {
  Expr formula;
  Expr root;
  Exprs inner_constants;
  /// Each must become a new object of its own, of which the formula reads no link.
  Exprs new_roots;
};

/// Throws `NoLemma` if the model's subtree has no such description.
Projected projected(Logic& logic, Valuation& value, const Subject& subject);

}  // namespace heapsum::unfold
