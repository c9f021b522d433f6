// SPDX-License-Identifier: Apache-2.0
// The obligations of a verdict on Java, listed from the code alone.
//
// A rule selects what a command runs, and may leave something out. So before exit code 0, the command asks here what must be
// covered. Each obligation needs evidence or a trusted fact, and is a gap otherwise.
#pragma once

#include <heapsum/analysis/calls.hpp>

namespace heapsum::analysis {

/// A function, or an object of a class that callers cannot name.
struct HandedOut {
  const Klass* of;  // null: it is the function
  const Function* function;
  std::vector<MethodPlace> methods;  // that a caller can run on it
};

/// Returns the objects that a caller gets as results, from fields or as arguments of its own code, also inside objects of the JDK.
std::vector<HandedOut> handed_out(Code& code);

/// `others` is the code that may run inside a call: a caller's, and the methods that the table of the JDK does not describe.
enum class ExposedTo : std::uint8_t { callers, others };

/// Returns the methods that these may run on objects of classes that callers cannot name. Callers get the objects of handed_out(),
/// and those that the code throws, stores in their containers, or passes to a method that they may implement. An object also
/// counts if a declared type on one of these ways admits it, provided that the code handles it under a type that callers can
/// name.
std::set<const classfile::Method*> exposed_methods(CallGraph& code, ExposedTo to);

/// Returns the methods of classes that callers cannot name, which a class that they can name inherits.
std::vector<MethodPlace> inherited_from_hidden(Code& code);

/// Returns the own classes whose objects the code stores in the field, or in its array.
std::set<std::string> stored_classes(Code& code, const classfile::Field& field);

/// Returns the methods that a caller can run on an object of its own making, or on none, and that may store to one of the fields.
/// The stores of a constructor to its own object do not count.
std::vector<MethodPlace> open_writers(CallGraph& code,
                                      const std::set<const classfile::Field*>& fields);

/// Returns a method that may read any field by reflection, and that the own code may run.
std::optional<MethodPlace> reflective_reader(CallGraph& code);

}  // namespace heapsum::analysis
