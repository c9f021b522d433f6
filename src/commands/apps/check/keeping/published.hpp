// SPDX-License-Identifier: Apache-2.0
// What the class files say about the ways in which callers get the constants of a checked class. Classes have their internal names.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include <heapsum/classfile/class_path.hpp>

namespace heapsum::check {

/// Callers may get what the field holds, other than as an asserted result. That is so if a static field is not private, has another
/// type than its class, or has a value that goes into an array or to other code. An instance field counts if a method reads it, and
/// returns an array or a collection of its class.
bool is_published(classfile::ClassPath& classes, std::string_view owner, std::string_view field);

/// Returns another class of the same nest whose initializer may leave an unchecked object where callers get it. The program of a
/// method does not have that initializer, unless the method uses the class.
std::optional<std::string> other_class_with_constant(classfile::ClassPath& classes,
                                                     std::string_view checked);

}  // namespace heapsum::check
