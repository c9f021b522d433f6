// SPDX-License-Identifier: Apache-2.0
// The top-level statements of a class initializer, and the static fields that each may change.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "java/java.hpp"

namespace heapsum::lower {

/// Returns the indices of the instructions at which the initializer can be resumed, ascending, from 0 to its last
/// instruction. No operand, live local variable, jump or handler crosses one. Empty: the code does not end in `return`.
std::vector<std::size_t> statement_starts(const MethodPlace& initialiser);

/// Returns the static fields that the instructions assign, directly or in the program's methods that they call, and the
/// fields of the class `of` whose mutable objects they read.
std::vector<FieldPlace> changed_by(Hierarchy& hierarchy, const Klass& of,
                                   std::span<const classfile::Instruction> instructions);

}  // namespace heapsum::lower
