// SPDX-License-Identifier: Apache-2.0
// Which methods a plan may skip, because they cannot be folded.
//
// A *doomed* one runs only on the way to a bad result. Any other is a pass that is left out: the invariant without it must accept
// all that it accepts with it, and a further search has to check it. Neither may write what the folded code reads.
#pragma once

#include "invariant/shapes.hpp"

namespace heapsum::unfold {

/// Thrown for a skipped method that must not be. A method further out may take its place.
struct Unskippable {
  syntax::MethodId method;
};

/// Fills `Roles::doomed` and `Plan::other_passes`, and keeps only the skipped methods that are called.
void classify_skipped(Logic& logic, Plan& plan, Shapes& shapes);

}  // namespace heapsum::unfold
