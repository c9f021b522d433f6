// SPDX-License-Identifier: Apache-2.0
// Finds a reason why an asserted invariant returns. The rest of the prover shows only that it never returns false.
//
// There are two reasons. A loop is *counted*: a variable steps towards a bound that the loop does not change, or an iterator of
// a library moves on. Or the invariant was assumed of the same object, and the method writes no field that decides whether one of
// the other loops and recursions is entered or left; then each of them runs as it did on the input, or less.
#pragma once

#include <heapsum/syntax/ast.hpp>

namespace heapsum::prover {

/// With `has_measures`, the proof has a measure for each recursion. The loops of libraries are taken to end.
bool must_return(const syntax::Program& program, syntax::ExprId assertion, bool has_measures);

}  // namespace heapsum::prover
