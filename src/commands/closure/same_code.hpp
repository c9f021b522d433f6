// SPDX-License-Identifier: Apache-2.0
// Whether a returned or thrown object is described by its fields, so that a pair need not call its methods.
#pragma once

#include <string>

#include <heapsum/classfile/hierarchy.hpp>
#include <heapsum/closure/closure.hpp>

namespace heapsum::closure {

/// Returns true if the instance methods of the class, and all that they may run, are the same in both versions and use no
/// static state of the program.
bool runs_only_unchanged_code(classfile::Hierarchy& classes, const std::string& name,
                              const OtherVersion& other);

}  // namespace heapsum::closure
