// SPDX-License-Identifier: Apache-2.0
// The second opinion on a method: a JVM runs the class files on the inputs of task/samples.hpp.
#pragma once

#include "attempt/request.hpp"

namespace heapsum::check {

/// Returns a violation with the first failure, or a result without defects. Requires Beyond::opinion_on and a JVM.
CheckedMethod second_opinion(const task::Task& task, const Java& java, const Beyond& beyond,
                             task::Reporter& reporter);

}  // namespace heapsum::check
