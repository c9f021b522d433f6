// SPDX-License-Identifier: Apache-2.0
// Assembles the class files of a script.
#pragma once

#include "script.hpp"

namespace heapsum::drivers {

/// Returns nothing if the script is too large for a method.
std::optional<jvm::DriverClasses> driver_classes(const Script& script, const DriverWish& wish,
                                                 const std::string& name);

void add_new_array(classfile::Assembler& to, const classfile::FieldType& element);
/// Returns the opcode that stores an element with this descriptor.
classfile::Opcode element_store(const std::string& descriptor);

}  // namespace heapsum::drivers
