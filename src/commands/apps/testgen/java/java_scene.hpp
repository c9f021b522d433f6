// SPDX-License-Identifier: Apache-2.0
// What every part of a test for Java needs: the program, its names in Java, what a source may say of them.
#pragma once

#include <map>
#include <optional>
#include <string>

#include <heapsum/apps/testgen/test.hpp>
#include <heapsum/java/literal.hpp>
#include <heapsum/java/scenario.hpp>

#include "java_stub.hpp"
#include "java_view.hpp"

namespace heapsum::testgen {

using Object = java::Object;

inline Member member_of(const java::JavaField& field) { return {field.owner, field.name}; }

class JavaScene {
 public:
  JavaScene(const lower::JavaNames& called, JavaView& seen) : names(called), view(seen) {}

  const lower::JavaNames& names;
  JavaView& view;

  /// A string, a box or an enum constant.
  [[nodiscard]] bool is_value(const Object& o) const;
  /// Returns the name of an enum constant.
  [[nodiscard]] std::optional<std::string> constant_name(const Object& o) const;
  /// Returns the declaration of a static field, or of the last field of a path from one.
  [[nodiscard]] const classfile::Field* static_field(const Member& m) const;
  /// What the object is of; null where it is no stub.
  [[nodiscard]] const Stub* stub_of(const Object& o) const;

  /// Which field it is for a source that has the object: false where the name is that of one below.
  [[nodiscard]] bool is_visible(const Object& o, const Member& m) const;

  /// A variable for the object, as the class has it that declares the field: one below may say what a type variable is.
  std::string as_declaring(const std::string& variable, const Object& o, const Member& m);

  /// The type of objects of the class; it lives as long as the scene. Of a class that Java has not: Object; of a
  /// stub: what it stands for.
  const classfile::FieldType& type_of(const std::string& internal);
  const classfile::FieldType& type_of(const Object& o);
  /// What the elements of an array are.
  classfile::FieldType element_of(const Object& array);
  /// The class as an expression: "Node.class", or by its name where it cannot be said.
  std::string class_literal(const std::string& internal);
  /// The type of a variable for objects of the class.
  std::string type(const std::string& internal);

  Collections collections = Collections::by_fields;
  bool is_defect = false;
  bool uses_reflection = false;
  std::map<std::string, Stub> stubs{};  // that the test needs, by name_of

 private:
  std::map<std::string, classfile::FieldType> types_{};  // of views into the keys
};

/// "-5", "5L", "'a'", "(byte) 5": a value of that type that is no object.
std::string java_literal(const java::Value& value, const classfile::FieldType& type);
/// "Integer.valueOf(5)"
std::string box_literal(const Object& box);
/// A name that Java has no other use for.
std::string java_identifier(std::string wish);

}  // namespace heapsum::testgen
