// SPDX-License-Identifier: Apache-2.0
// The calls that build objects of the JDK's types. None of them opens a file, a socket or a thread.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include <heapsum/classfile/assembler.hpp>
#include <heapsum/drivers/names.hpp>

namespace heapsum::drivers {

/// Returns a constructor or static method that takes at most one number or string, and cannot fail.
std::optional<classfile::MemberName> simple_recipe(const std::string& type);
/// Returns any constructor or method. Its receiver and arguments have the type arguments of the type.
std::optional<classfile::MemberName> recipe(const std::string& type);
/// Returns the class that stands for a type of collection or map; empty for another type.
std::string collection_class(const std::string& type);
/// The type's own constructors, factories and constants may be tried.
bool is_plain_data(std::string_view type);

/// A test with this member does not compile for Java 8. It knows the members that a driver may choose, up to Java 17.
bool is_newer_than_java_8(std::string_view owner, std::string_view name,
                          std::string_view descriptor);
bool is_newer_than_java_8(const Producer& producer);

}  // namespace heapsum::drivers
