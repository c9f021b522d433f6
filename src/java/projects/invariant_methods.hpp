// SPDX-License-Identifier: Apache-2.0
// With --keeps, a class's invariants are no entries, and nor are their helpers: the methods that only they call, and that are
// private or take a node.
#pragma once

#include <set>
#include <string>

#include <heapsum/classfile/class_path.hpp>
#include <heapsum/programs/wanted.hpp>
#include <heapsum/syntax/ast.hpp>

namespace heapsum::programs {

bool is_kept_invariant(std::string_view of, std::string_view name, const Wanted& wanted);

/// Returns those methods, each as its name and descriptor.
std::set<std::string> invariant_methods(classfile::ClassPath& classes,
                                        const classfile::ClassFile& of, const Wanted& wanted);
/// Returns their names. Javalite has no public methods.
std::set<std::string> invariant_methods(const syntax::Program& program, const syntax::Class& of,
                                        const Wanted& wanted);

}  // namespace heapsum::programs
