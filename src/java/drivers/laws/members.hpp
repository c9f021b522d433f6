// SPDX-License-Identifier: Apache-2.0
// The members of a class that the laws speak of.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <heapsum/drivers/laws.hpp>

#include "value_type.hpp"

namespace heapsum::drivers {

/// A field, or a method whose result is observed.
struct Accessor {
  const classfile::ClassFile* owner;
  const classfile::Field* field;
  const classfile::Method* method;

  [[nodiscard]] const classfile::FieldType& type() const {
    return field != nullptr ? field->type : *method->type->returns;
  }
  /// Returns "east" or "east()".
  [[nodiscard]] std::string text() const {
    return field != nullptr ? std::string(field->name) : std::string(method->name) + "()";
  }
};

/// Returns one element for each instance field of the class and its superclasses: the field if callers in the package use it, or
/// else its plain getter, or else nothing.
std::vector<std::optional<Accessor>> accessors_of(Api& api, const std::string& type,
                                                  const std::string& package);

/// Two operands of a call that can be one object. The receiver is the first operand.
struct AliasPair {
  std::size_t first, second;
  ValueType type;
  std::optional<Accessor> part{};  // the second operand is this part of the receiver
};

/// An operand of a supertype of the class, other than Object, gets the class. An interface gets its only implementation.
std::vector<ValueType> operands_of(Api& api, const classfile::ClassFile& c,
                                   const classfile::Method& m);
std::vector<AliasPair> alias_pairs(Api& api, const classfile::ClassFile& c,
                                   const classfile::Method& m);

/// Returns the type of the objects that the comparator of an order law takes; nothing for compareTo.
std::optional<ValueType> compared_type(const classfile::ClassFile& c, const classfile::Method& m,
                                       const std::string& constant);
/// The type is a class of the program or of a dependency.
bool is_program_class(const ValueType& type);
/// The class or a superclass outside the JDK has a body for this method of Object.
bool overrides(Api& api, const std::string& type, std::string_view method);

inline constexpr std::string_view kEquals = "equals(Ljava/lang/Object;)Z";
inline constexpr const char* kComparator = "java/util/Comparator";

}  // namespace heapsum::drivers
