// SPDX-License-Identifier: Apache-2.0
// Text shows the heap of a path with deferred sets only if it is short. Expanding the sets costs more than the rest of a path's
// text, so this tells from the trace alone where that is worth trying.
#pragma once

#include <heapsum/semantics/machine.hpp>

namespace heapsum::report {

bool may_have_short_heap(const semantics::Machine& machine, semantics::Config& ended);

}  // namespace heapsum::report
