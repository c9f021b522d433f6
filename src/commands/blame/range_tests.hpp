// SPDX-License-Identifier: Apache-2.0
// Finds range checks by what they do with a number far outside any range. It is evidence for labels, and proves nothing.
#pragma once

#include <cstddef>
#include <functional>

#include <heapsum/classfile/class_path.hpp>

namespace heapsum::blame {

using InstructionTest = std::function<bool(const classfile::Instruction&)>;

/// The method gives the parameter to boolean methods that keep both a very small and a very large value from each access.
bool tests_both_ends(classfile::ClassPath& classes, const classfile::ClassFile& c,
                     const classfile::Method& m, std::size_t parameter,
                     const InstructionTest& is_access);

}  // namespace heapsum::blame
