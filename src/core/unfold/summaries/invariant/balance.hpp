// SPDX-License-Identifier: Apache-2.0
// Shows that the height of a valid tree is logarithmic in its size. A recursion that descends it then cannot fill a stack.
#pragma once

#include "summaries/invariant/measures.hpp"

namespace heapsum::unfold::trees {

bool is_balanced(const Measures& m);

}  // namespace heapsum::unfold::trees
