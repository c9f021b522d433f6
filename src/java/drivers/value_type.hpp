// SPDX-License-Identifier: Apache-2.0
// The types of parameters and fields with their type arguments, which say what a collection holds [jvms, 4.7.9.1].
#pragma once

#include <map>
#include <string>
#include <vector>

#include <heapsum/drivers/names.hpp>

namespace heapsum::drivers {

struct ValueType {
  std::string name = "java/lang/Object";  // an internal name, or the letter of a primitive type
  unsigned dimensions = 0;
  bool is_primitive = false;  // after its dimensions
  std::vector<ValueType> arguments{};
  bool is_variable = false;  // it is the bound of a type variable

  [[nodiscard]] std::string descriptor() const {
    return std::string(dimensions, '[') + (is_primitive ? name : "L" + name + ";");
  }
  /// Returns Object for an argument that is not known.
  [[nodiscard]] ValueType argument(std::size_t n) const {
    return n < arguments.size() ? arguments[n] : ValueType{.is_variable = true};
  }
};

/// The types that a class's type variables stand for, by name.
using TypeBindings = std::map<std::string, ValueType>;

/// Returns the type arguments that a type gives to itself or to one of its supertypes.
TypeBindings bindings_in(Api& api, const ValueType& type, const classfile::ClassFile& supertype);

/// No value of type `given` is a `wanted`, because they give its class unrelated type arguments.
bool contradicts(Api& api, const ValueType& given, const ValueType& wanted);

/// A wildcard, or a type variable without a binding, stands for its bound.
std::vector<ValueType> parameter_types(const classfile::ClassFile& c, const classfile::Method& m,
                                       const TypeBindings& bindings);
/// The method is not void.
ValueType result_type(const classfile::ClassFile& c, const classfile::Method& m,
                      const TypeBindings& bindings);
ValueType field_type(const classfile::ClassFile& c, const classfile::Field& f);
ValueType erased_type(const classfile::FieldType& type);

}  // namespace heapsum::drivers
