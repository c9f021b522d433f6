// SPDX-License-Identifier: Apache-2.0
// What the earlier stages of a stream tell about the argument of a function in a later stage.
#pragma once

#include <heapsum/assumptions/input_classes.hpp>

#include "code/own_code.hpp"

namespace heapsum::assumptions {

/// Each argument that the method can get has passed one of the results. There are none if it may get any argument.
std::vector<Upstream> upstreams_of(OwnCode& code, const OwnMethod& function);

}  // namespace heapsum::assumptions
