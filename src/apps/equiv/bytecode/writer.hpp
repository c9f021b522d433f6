// SPDX-License-Identifier: Apache-2.0
// Code that has both versions of a method. classfile/write.hpp writes the classes.
#pragma once

#include <optional>

#include <heapsum/classfile/write.hpp>

namespace heapsum::equiv {

using classfile::MemberName;
using namespace classfile::flag;

/// The static field that says which version runs.
inline const MemberName kSwitch{"heapsum/Version", "isNew", "Z"};

/// Returns code that runs one of the two, as kSwitch says. Returns nothing if that would be too long.
std::optional<classfile::Code> switched(classfile::Code before, classfile::Code after,
                                        classfile::ConstantTable& pool);

}  // namespace heapsum::equiv
