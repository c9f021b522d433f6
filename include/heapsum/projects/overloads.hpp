// SPDX-License-Identifier: Apache-2.0
// Chooses an overload by its parameters as a Java source writes them, such as "has(Node, int)".
#pragma once

#include <string>
#include <string_view>

#include <heapsum/base/result.hpp>
#include <heapsum/classfile/class_path.hpp>

namespace heapsum::programs {

/// True if `written`, with its brackets, lists the method's declared or erased parameter types.
/// Packages, outer classes, type arguments, `final` and the names of the parameters are optional.
bool has_parameters(const classfile::Method& method, std::string_view written);

/// Returns "p.C.m(I)Z" for "p.C.m(int)". An entry of another form, or of an unknown class or method, is returned unchanged.
/// The error lists the overloads, and is ready to print.
Result<std::string, std::string> with_descriptor(const std::string& entry,
                                                 classfile::ClassPath& classes);

}  // namespace heapsum::programs
