// SPDX-License-Identifier: Apache-2.0
// The loops of a method that may not end by their own count.
#pragma once

#include <set>

#include <heapsum/syntax/ast.hpp>

namespace heapsum::prover {

/// Returns each `while`, and each jump back, of a loop in the expression that is not counted.
std::set<syntax::ExprId> uncounted_loops(const syntax::Program& program, syntax::ExprId whole);

}  // namespace heapsum::prover
