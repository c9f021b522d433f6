// SPDX-License-Identifier: Apache-2.0
// References as they are wanted: of a class, in a variable, the constant of an enum that an object of the input stands
// for; and classes, initialised before they are used. Instructions on objects, arrays and calls ask.
#pragma once

#include <optional>
#include <set>
#include <string>

#include "operands.hpp"

namespace heapsum::lower {

/// The elements whose class a collection is told: its keys, also those of a list, or also the values of a map.
enum class Elements : std::uint8_t { keys, of_lists, all };

class References {
 public:
  References(const MethodCode& method, Expressions& expressions, Operands& stack)
      : method_(method), expr_(expressions), stack_(stack) {}

  void begin_block() { started_.clear(); }
  /// The class is initialised from here on.
  void start(const std::string& owner);
  /// The class that has the static method.
  void start(const classfile::MethodRef& ref);

  /// Ends the block and returns true if the class is not on the class path.
  bool is_missing(const std::string& name);
  /// The value, or the constant of an enum in its place.
  Value constant_for(const Value& v);
  /// The receiver of a virtual call, or the shared object that it stands for.
  Value receiver_for(const Value& v, const classfile::MethodRef& ref);
  /// Whether both are one object, where one may stand for a shared object; nothing where a plain comparison tells.
  std::optional<Value> same_value(const Value& a, const Value& b, classfile::Pc pc);
  /// What a field or method of `type` is asked of; null has no class of its own.
  Value received(const Value& v, const Type& type);
  /// The name of a variable that has the entry so far below the top, of this type.
  std::string base_below(std::size_t depth, const Type& type);
  /// The value where it is no array. Arrays are below Cloneable and Serializable in Java, and not in Javalite.
  Value no_array(const Value& of, const std::string& type);
  /// The collection, which is told the class of its elements.
  Value with_keys_noted(const Value& v, Elements which);
  /// The same for what was read from the field, in the programs where that is known to hold no null.
  Value with_elements_noted(const Value& v, const FieldPlace& place);
  /// The value, which is assumed to have no class that its type arguments rule out.
  Value without_excluded(const Value& v);
  /// The value, which may come from the input, and notes its type arguments (generics/instantiations.hpp).
  Value taken(const Value& v);
  /// Assumes that the result of the instruction has its source type, where no cast follows that says so.
  void assume_declared(classfile::Pc pc);
  /// The value, which the program puts where it may be taken from as another type.
  Value stored(const Value& v);

 private:
  const MethodCode& method_;
  Expressions& expr_;
  Operands& stack_;
  std::set<std::string> started_{};  // classes, in this block
};

}  // namespace heapsum::lower
