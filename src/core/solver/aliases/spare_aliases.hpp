// SPDX-License-Identifier: Apache-2.0
// A recursion leaves many references beyond k that it has read and never followed. A search would give each an alias, and take all
// back. This lemma shows in one pass that it would succeed.
//
//   spare alias   of each class that cannot be a new object, only its kinds are known, and they admit null or all that some
//                 earlier object can be  ⇒  the closure has an input
//
// Such a class has no field, no disequality and no test on its numbers, so nothing follows when it joins that object.
#pragma once

#include "aliases/closure.hpp"

namespace heapsum::solver::aliases {

// Both require that Splits::followed has found no split, and that no image is stale or open.

/// True if the lemma applies.
bool has_spare_aliases(Workspace& ws, const Closure& c);
/// True if the lemma applies, and also shows that the representative x equals no one older term on all inputs.
bool has_no_forced_alias(Workspace& ws, const Closure& c, TermId x);

}  // namespace heapsum::solver::aliases
