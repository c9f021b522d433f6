// SPDX-License-Identifier: Apache-2.0
// Solves the clauses with lemmas of a few atoms. This is Houdini [houdini], with its guesses made on demand.
//
// Where the solver finds a path that fails or that breaks a lemma, the learner looks for a short lemma that excludes a point on
// which the path relies, and that holds at all points reached so far. If there is none, the end of the path counts as reached, and
// the lemmas that it breaks are dropped. Nothing here is trusted.
#pragma once

#include "summaries/learn/atoms.hpp"

namespace heapsum::unfold::trees {

/// For each predicate, the lemmas that the proof uses, about its formals.
using Solution = std::vector<Exprs>;

/// All lemmas that hold may help a later proof.
enum class Lemmas : std::uint8_t { needed, all };

/// Fails with an obligation that no lemmas of this width were found to exclude.
Result<Solution, Clause::Obligation> learned(Subject& subject, const std::vector<Clause>& clauses,
                                             const Predicates& predicates,
                                             const std::vector<Atoms>& atoms, std::size_t width,
                                             Lemmas wanted);

/// Takes each atom for a lemma, and returns the greatest inductive set of them [houdini]. Requires: no clause has an obligation.
Solution surviving(Subject& subject, const std::vector<Clause>& clauses,
                   const Predicates& predicates, const std::vector<Atoms>& atoms);

/// Returns the formulas for the arguments of a use.
Exprs instances(const Exprs& formulas, const Predicate& predicate, const Use& use);

}  // namespace heapsum::unfold::trees
