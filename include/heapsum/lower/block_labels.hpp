// SPDX-License-Identifier: Apache-2.0
// The labels by which a client finds the basic blocks of the bytecode in a lowered method.
#pragma once

#include <string>

#include <heapsum/classfile/instruction.hpp>

namespace heapsum::lower {

/// Returns the label of the block that begins at this instruction.
std::string label(classfile::Pc pc);

}  // namespace heapsum::lower
