// SPDX-License-Identifier: Apache-2.0
// Assembles the class files of a script.
#pragma once

#include "script.hpp"

namespace heapsum::programs {

/// Returns nothing if the script is too large for a method.
std::optional<jvm::DriverClasses> driver_classes(const Script& script, const DriverWish& wish,
                                                 const std::string& name);

}  // namespace heapsum::programs
