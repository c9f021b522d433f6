// SPDX-License-Identifier: Apache-2.0
// The invariants and measures of a proof, in the words of the source.
#pragma once

#include "evaluator/evaluator.hpp"

namespace heapsum::prover {

/// A loop or a recursion that was evaluated several times gets the invariants that hold each time.
Explanation explained(const syntax::Program& program, const Evaluation& evaluation,
                      const Houdini& solver);

}  // namespace heapsum::prover
