// SPDX-License-Identifier: Apache-2.0
// Compiles sources together with the classes of heapsum/projects/library.hpp that they need.
#pragma once

#include "javac.hpp"

namespace heapsum::programs {

/// `text` has the contents of the sources. A class that the class path `others` has is not supplied.
Result<cage::RunEnd, std::string> compile_with_library(const Wanted& wanted,
                                                       const Compilation& what,
                                                       const std::string& text,
                                                       const std::string& others);

}  // namespace heapsum::programs
