// SPDX-License-Identifier: Apache-2.0
// The core build has run, diff and compare for Javalite. Only the lists of commands and front ends may include this header: they
// are compiled once for each build, and all other objects serve both (cmake/core.cmake).
#pragma once

namespace heapsum {

#ifdef HEAPSUM_CORE_BUILD
inline constexpr bool kIsFullBuild = false;
#else
inline constexpr bool kIsFullBuild = true;
#endif

inline constexpr const char* kHintOfCoreBuild =
    "this build has only run, diff and compare, for Javalite; ./dev build makes the full one";

}  // namespace heapsum
