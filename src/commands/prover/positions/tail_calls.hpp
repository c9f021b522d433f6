// SPDX-License-Identifier: Apache-2.0
// A method that returns the result of each call of itself at once is a loop.
#pragma once

#include <set>

#include <heapsum/syntax/reach.hpp>

namespace heapsum::prover {

/// Returns the calls of a boolean method in its own body; none unless all of them are such calls.
std::set<syntax::ExprId> tail_calls_of(const syntax::Program& program, syntax::MethodId method);

}  // namespace heapsum::prover
