// SPDX-License-Identifier: Apache-2.0
// Guesses of the lemmas that a proof of contents needs. Dropping those that are not inductive takes far fewer queries than a search.
#pragma once

#include "summaries/contents/statements.hpp"
#include "summaries/learn/atoms.hpp"

namespace heapsum::unfold::trees {

/// Returns whole lemmas about the formals of the predicate, the most useful first.
Atoms templates_of(const FollowedCall& call, const Dimensions& dimensions, const System& system,
                   const Predicate& predicate);

}  // namespace heapsum::unfold::trees
