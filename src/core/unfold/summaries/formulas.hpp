// SPDX-License-Identifier: Apache-2.0
// The parts of a formula, and two searches with the solver: for its clauses, and for inductive guesses.
#pragma once

#include "logic/rewriter.hpp"
#include "summaries/subject.hpp"

namespace heapsum::unfold::trees {

/// Returns the constants for numbers, flags and references, without null and the holders.
Exprs variables_of(const Logic& logic, const Expr& e);
bool is_among(const Exprs& all, const Expr& e);
bool mentions(const Logic& logic, const Expr& e, const Exprs& variables);
bool mentions(const Logic& logic, const Expr& e, const Field& f);
Expr replaced(Logic& logic, const Expr& e, const Exprs& from, const Exprs& to);
/// Returns the operands of a disjunction, or else the formula itself.
Exprs literals_of(const Expr& clause);
/// Returns the parts that no connective joins.
Exprs atoms_of(const Expr& formula);
/// Requires: the last query had a model.
bool is_true_in(const z3::model& model, const Expr& formula);

/// Returns short clauses whose conjunction is the formula, given the facts of the solver. Bytecode has branches in place of
/// conjuncts, so this is how the single tests of an invariant are found.
Exprs clauses_of(Subject& subject, const Expr& formula);

/// One guess of an induction: what it says of a node, and what it says of the children.
struct Guess {
  Expr general, of_node, of_children;
};
/// Returns the greatest set of guesses that is inductive under the facts of the solver [houdini].
Exprs inductive(Subject& subject, std::vector<Guess> guesses);

/// Drops each formula that follows from the others and the facts.
Exprs without_implied(Subject& subject, Exprs all);

}  // namespace heapsum::unfold::trees
