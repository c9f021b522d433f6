// SPDX-License-Identifier: Apache-2.0
// What the analysis knows of the JDK. A method that is not described here may read, write and keep all its arguments.
#pragma once

#include <string_view>

#include <heapsum/classfile/hierarchy.hpp>

namespace heapsum::assumptions {

/// The effect of a call on its subject, which is the receiver, or the first argument of a static method.
enum class Use : std::uint8_t {
  unknown,
  looks,        // reads all arguments and keeps none; the result is new
  reads,        // reads a container; the result is an element, a copy or a view
  writes,       // the same, and changes the container
  freezes,      // returns a read-only view of a container
  wraps,        // returns a new immutable container of its arguments
  copies_into,  // System.arraycopy
};

/// `owner` declares the method.
Use use_of(classfile::Hierarchy& hierarchy, const std::string& owner,
           const classfile::MethodRef& ref);
/// The method runs a function argument during the call, and does not keep it.
bool calls_at_once(const classfile::MethodRef& ref);
/// The method is known to change its subject. Of any other with Use::writes or Use::unknown this is only not ruled out.
bool is_known_writer(const classfile::MethodRef& ref);
/// Each `==` of this JDK method is a shortcut for `equals`, or tests for a private object.
bool compares_by_equals(classfile::Hierarchy& hierarchy, const std::string& owner,
                        const classfile::Method& method);
bool is_null_check(const classfile::MethodRef& ref);
bool never_returns_null(const classfile::MethodRef& ref);

/// Objects of the class never change.
bool is_value_class(std::string_view name);
/// A logger or its factory. Their models keep no argument and have no state.
bool is_logging_class(std::string_view name);
/// Equal objects of the class may be one object: strings and cached boxes.
bool is_pooled_class(std::string_view name);
/// An input object of this JDK class is modelled as well formed.
bool is_input_class(std::string_view name);
bool is_container(classfile::Hierarchy& hierarchy, const std::string& name);

/// `words` are separated by spaces.
bool is_among(std::string_view word, std::string_view words);
/// The name is `package` followed by one of `classes`.
bool is_in(std::string_view name, std::string_view package, std::string_view classes);

}  // namespace heapsum::assumptions
