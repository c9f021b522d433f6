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

MemberName member_of(const classfile::ClassFile& file, const auto& member) {
  return {std::string(file.name), std::string(member.name), std::string(member.descriptor)};
}
/// Returns the member that a FieldRef or MethodRef names.
MemberName named_by(const auto& ref) {
  return {std::string(ref.owner.name), std::string(ref.name), std::string(ref.descriptor)};
}

/// Returns the operands but for the targets of jumps. Equal constants of one ConstantTable have one index.
std::vector<std::int64_t> operands_of(const classfile::Instruction& i);

/// Returns code that runs one of the two, as kSwitch says. Returns nothing if that would be too long.
std::optional<classfile::Code> switched(classfile::Code before, classfile::Code after,
                                        classfile::ConstantTable& pool);

}  // namespace heapsum::equiv
