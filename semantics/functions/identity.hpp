// SPDX-License-Identifier: Apache-2.0
// The rules tell the thread's IdentityObserver through these functions.
#pragma once

#include "step.hpp"

namespace heapsum::semantics {

void note_compared(const Step& s, const Config& c, const Reference& a, const Reference& b);
void note_written(const Step& s, const Config& c, const Reference& object);
void note_left_out(ClassId of);

}  // namespace heapsum::semantics
