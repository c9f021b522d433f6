// SPDX-License-Identifier: Apache-2.0
// The cases of deferred sets. A case gives its trace as the statements that make it.
#pragma once

#include "step_check.hpp"

namespace heapsum::testing {

StepVerdict check_deferred_step(const StepText& step);

}  // namespace heapsum::testing
