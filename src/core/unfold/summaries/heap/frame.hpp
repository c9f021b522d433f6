// SPDX-License-Identifier: Apache-2.0
// The frame rule for fields: the proof follows some fields, and a write to any other changes nothing that it knows.
#pragma once

#include "summaries/invariant/measures.hpp"

namespace heapsum::unfold::trees {

/// True if the field may be written in any object, without a cell. Each read of it must then yield some value.
bool is_framed(const Measures& m, const Field& f);

}  // namespace heapsum::unfold::trees
