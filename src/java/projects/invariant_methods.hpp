// SPDX-License-Identifier: Apache-2.0
// With --keeps, a class's invariants are no entries, and nor are the methods that are not public and that only they call.
#pragma once

#include <set>
#include <string>

#include <heapsum/classfile/class_file.hpp>
#include <heapsum/programs/wanted.hpp>
#include <heapsum/syntax/ast.hpp>

namespace heapsum::programs {

/// Returns those methods, each as its name and descriptor.
std::set<std::string> invariant_methods(const classfile::ClassFile& of, const Wanted& wanted);
/// Returns their names. Javalite has no public methods.
std::set<std::string> invariant_methods(const syntax::Program& program, const syntax::Class& of,
                                        const Wanted& wanted);

}  // namespace heapsum::programs
