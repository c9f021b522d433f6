// SPDX-License-Identifier: Apache-2.0
// Finds out whether a constructor lets `this` out. Unlike the points-to graph, this query depends on the order of the
// constructor's instructions. It follows `this` through calls, and through the new objects that it is stored in.
#pragma once

#include "code/own_code.hpp"

namespace heapsum::assumptions {

/// Other code may have the object after one of the constructor's instructions that `region` marks.
bool leaks_this(OwnCode& code, const OwnMethod& constructor, const std::vector<bool>& region);
/// The constructor lets `this` out, or stores it anywhere, even in a part of the new object.
bool shares_this(OwnCode& code, const OwnMethod& constructor);

}  // namespace heapsum::assumptions
