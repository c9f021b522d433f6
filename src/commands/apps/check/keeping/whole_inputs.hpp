// SPDX-License-Identifier: Apache-2.0
// A counterexample of an unfolding has only what the folded code reads. It may lack the fields of a logger, or a floating-point
// number, and then its replay fails.
#pragma once

#include "attempt/request.hpp"

namespace heapsum::check {

/// If an unfolded search has unconfirmed defects, searches small inputs on which the invariant runs whole, and adds their defects.
void confirm_on_whole_inputs(const task::Task& task, const Java& java, Beyond beyond,
                             task::Reporter& reporter, CheckedMethod& checked);

}  // namespace heapsum::check
