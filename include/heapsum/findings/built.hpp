// SPDX-License-Identifier: Apache-2.0
// The rows of `check --inputs built` that rest on the search of states alone.
#pragma once

#include <heapsum/findings/check.hpp>

namespace heapsum::report {

inline constexpr const char* kBuiltMode = "built";

inline bool is_built(const MethodCheck& m) { return m.options.mode == kBuiltMode && m.states; }

}  // namespace heapsum::report
