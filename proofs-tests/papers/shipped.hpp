// SPDX-License-Identifier: Apache-2.0
// Published counts are compared with the engine that users get. The theorems use listed sets as well, as its oracle.
#pragma once

#include "exploring.hpp"

namespace heapsum::testing {

inline Explorer as_shipped(semantics::PolicyName policy) { return {policy, task::Settings{}.sets}; }

}  // namespace heapsum::testing
