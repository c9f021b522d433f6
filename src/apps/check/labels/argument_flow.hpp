// SPDX-License-Identifier: Apache-2.0
// Traces the operands of a failing operation back to the arguments of the outermost method. Within a method the analysis
// ignores the order of statements.
#pragma once

#include <vector>

#include <heapsum/explore/concrete.hpp>
#include <heapsum/report/check.hpp>

namespace heapsum::check {

/// `stack` has the innermost method first, at the operation or library call that fails.
void add_argument_flow(const syntax::Program& program, const std::vector<explore::Active>& stack,
                       report::Cause& cause);

}  // namespace heapsum::check
