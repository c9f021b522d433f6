// SPDX-License-Identifier: Apache-2.0
// Replaces the invariant by measures, and proves that nothing is lost.
//
//   the invariant returns true on a heap
//     exactly if the links below the root form a finite tree, each node of it passes `tests`, and the tree passes `root_tests`
//
// Rule trees/separate is the part which says "tree": one link, distinct ranks, or parents exclude shared nodes.
#pragma once

#include "summaries/invariant/measures.hpp"

namespace heapsum::unfold::trees {

struct Measured {
  Measures measures;  // without the bound on nodes
  std::set<std::pair<semantics::OutcomeKind, syntax::ExprId>> errors{};
};

Measured measured(Subject& subject, const Dimensions& dimensions);

/// Adds the lemmas of valid trees.
void add_lemmas(Measures& m);
/// Returns the measures with the lemmas that need the bound on nodes.
Measures with_bound(Measures m);

}  // namespace heapsum::unfold::trees
