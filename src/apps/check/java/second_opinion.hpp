// SPDX-License-Identifier: Apache-2.0
// The second opinion on a method: a JVM runs the class files on the inputs of task/samples.hpp.
#pragma once

#include "../method.hpp"

namespace heapsum::check {

/// Returns a violation with the first failure, or a result without defects. Requires Beyond::opinion_on and a JVM.
CheckedMethod second_opinion(const task::Task& task, const Java& java, const Beyond& beyond,
                             task::Reporter& reporter);

/// Adds the failure to a method that has none so far.
void add_opinion(CheckedMethod& to, CheckedMethod opinion);

}  // namespace heapsum::check
