// SPDX-License-Identifier: Apache-2.0
// The types of parameters and fields with their type arguments, which say what a collection holds [jvms, 4.7.9.1].
#pragma once

#include <string>
#include <vector>

#include <heapsum/classfile/class_file.hpp>

namespace heapsum::programs {

struct ValueType {
  std::string name = "java/lang/Object";  // an internal name, or a primitive type: "int"
  unsigned dimensions = 0;
  bool is_primitive = false;  // after its dimensions
  std::vector<ValueType> arguments{};

  /// Returns Object for an argument that is not known.
  [[nodiscard]] ValueType argument(std::size_t n) const {
    return n < arguments.size() ? arguments[n] : ValueType{};
  }
};

/// A type variable or wildcard stands for its bound.
std::vector<ValueType> parameter_types(const classfile::ClassFile& c, const classfile::Method& m);
ValueType field_type(const classfile::ClassFile& c, const classfile::Field& f);
ValueType erased_type(const classfile::FieldType& type);

}  // namespace heapsum::programs
