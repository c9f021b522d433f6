// SPDX-License-Identifier: Apache-2.0
// One entry method of `heapsum check`: explore it, and replay what fails.
#pragma once

#include "attempt/request.hpp"

namespace heapsum::check {

/// Searches once, and tries no proof.
CheckedMethod check_method(const task::Task& task, const Java& java, const Beyond& beyond,
                           task::Reporter& reporter);

}  // namespace heapsum::check
