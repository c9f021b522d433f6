// SPDX-License-Identifier: Apache-2.0
// What the analysis knows of the JDK. A method that is not described here may read, write and keep all its arguments.
#pragma once

#include <string_view>

#include <heapsum/analysis/flags.hpp>
#include <heapsum/classfile/hierarchy.hpp>

namespace heapsum::analysis {

/// The columns of the table of classes.
enum class JdkClass : std::uint8_t {
  immutable,    // its objects never change
  pooled,       // equal objects may be one object
  plain_value,  // a string or a box
  inert,        // it is final, and its objects refer to no object that a caller has chosen
  looking,      // its methods only compare or print an argument of type Object
  closed,  // it returns only what it was given or has allocated: it loads no class and has no registry
  described,  // it runs code of the program only by virtual calls on objects that its operands lead to
  root,       // it has no state that a subclass could change
  collection,  // inputs of this class are modelled
  logging,
};

/// The columns of the table of methods, which goes by their names.
enum class JdkMethod : std::uint8_t {
  reads,           // it leaves the contents of a container as they are
  writes,          // it is known to change its subject
  likely_changes,  // a guess, for choosing calls
  calls_at_once,   // it runs a function argument during the call, and does not keep it
  moves_elements,  // a list calls no method of an element in it
  prints,          // it turns its operands into a string
  adds_no_null,    // it puts no null into a collection, and returns nothing by which others could
  adds_last,       // it adds its last argument
  adds_key,        // it adds its first argument as a key, and no null value
  adds_both,       // it adds a key and a value
};

bool is_listed(std::string_view name, JdkClass column);
bool is_listed(std::string_view name, JdkMethod column);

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
/// The method at most compares or prints its arguments.
bool only_looks_at_arguments(const classfile::MethodRef& ref);
/// The method returns a copy or a wrapper of its subject.
bool only_wraps(const classfile::MethodRef& ref);
/// The method runs no code of the program, and keeps nothing that it is given.
bool is_self_contained(const classfile::MethodRef& ref);
/// The result may keep a function that an operand has. A result of a type variable, an array and an Optional have only elements.
bool result_may_wrap(const classfile::MethodRef& ref);
/// All parameters are numbers, strings or arrays of these.
bool takes_only_text(const classfile::MethodDescriptor& type);
bool is_null_check(const classfile::MethodRef& ref);
bool never_returns_null(const classfile::MethodRef& ref);

/// A value of the type leads to no object of the program.
bool is_inert(const classfile::FieldType& type);
/// Objects of the class never change.
bool is_value_class(std::string_view name);
/// A logger or its factory. Their models keep no argument and have no state.
bool is_logging_class(std::string_view name);
/// Equal objects of the class may be one object: strings and cached boxes.
bool is_pooled_class(std::string_view name);
/// An input object of this JDK class is modelled as well formed.
bool is_input_class(std::string_view name);
bool is_container(classfile::Hierarchy& hierarchy, const std::string& name);

/// `words` are separated by spaces. One may begin or end with *.
bool is_among(std::string_view word, std::string_view words);
/// The name is `package` followed by one of `classes`.
bool is_in(std::string_view name, std::string_view package, std::string_view classes);

}  // namespace heapsum::analysis
