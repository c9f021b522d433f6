// SPDX-License-Identifier: Apache-2.0
// How the objects of each class of a pair are compared.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <heapsum/naming/java_view.hpp>

#include "versions.hpp"

namespace heapsum::equiv {

enum class Shape : std::uint8_t {
  fields,  // a class of the program, or an array
  opaque,  // any other class of the JDK: equal fields prove that objects are alike, unequal ones prove nothing
  string,
  box,
  constant,  // of an enum
  builder,
  collection,
};

/// Objects of the shape are alike if their contents are, whichever objects they are.
constexpr bool is_value(Shape s) { return s >= Shape::string && s <= Shape::constant; }
constexpr bool is_container(Shape s) { return s >= Shape::builder; }

struct ComparedField {
  syntax::FieldSlot slot;
  std::string step;          // ".next"; the whole name of a static field
  bool is_opaque = false;    // the JDK or a model of it declares the field
  bool is_hash = false;      // it tells which new or plain objects got their identity hashes first
  bool is_driven = false;    // it holds the object of a call sequence
  bool is_hidden = false;    // in that object, only the calls show what it holds
  std::string private_to{};  // its class, if it is among JavaPair::reconstructed
};

struct ClassSchema {
  Shape shape = Shape::fields;
  const java::Layout* layout = nullptr;  // of values and containers
  std::vector<ComparedField> fields{};   // none for an array
  std::string doubt{};                   // why new objects of the class cannot be compared
  bool is_lambda = false;
  bool is_value_based =
      false;  // the JDK gives the identity of its objects no meaning, and `fields` has all their state
  const JavaPair::Lambda* lambda = nullptr;  // of the program

  [[nodiscard]] bool is_list() const { return layout != nullptr && layout->is_plain_list(); }
  [[nodiscard]] bool is_set() const {
    return layout != nullptr && layout->kind == java::Layout::Kind::set;
  }
};

class Schema {
 public:
  /// The arguments outlive it. `java` is null for Javalite.
  Schema(const Pair& pair, const report::JavaView* java, const Settings& settings)
      : pair_(pair), java_(java), settings_(settings) {}

  [[nodiscard]] const syntax::Program& program() const { return pair_.after; }
  [[nodiscard]] Compared compared() const { return settings_.compared; }
  const ClassSchema& operator[](syntax::ClassId of);
  /// Returns the slot of a Java field, if the code uses that field.
  [[nodiscard]] std::optional<syntax::FieldSlot> slot(syntax::ClassId of,
                                                      std::string_view name) const;
  /// Returns the declared class of such a field, or of its elements if it is an array.
  [[nodiscard]] std::optional<syntax::ClassId> held(syntax::ClassId of,
                                                    std::string_view name) const;
  /// Returns the enum that a constant of this class belongs to.
  [[nodiscard]] syntax::ClassId enum_of(syntax::ClassId of) const;

 private:
  [[nodiscard]] Shape shape_of(syntax::ClassId of) const;
  [[nodiscard]] std::string doubt_of(syntax::ClassId of) const;
  [[nodiscard]] bool is_ignored(const FieldName& field) const;
  [[nodiscard]] std::optional<ComparedField> of_javalite(syntax::ClassId of,
                                                         syntax::FieldSlot slot) const;
  [[nodiscard]] std::optional<ComparedField> of_java(syntax::ClassId of,
                                                     syntax::FieldSlot slot) const;

  const Pair& pair_;
  const report::JavaView* java_;
  const Settings& settings_;
  std::map<syntax::ClassId, ClassSchema> classes_{};
};

}  // namespace heapsum::equiv
