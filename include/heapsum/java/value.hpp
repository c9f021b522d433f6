// SPDX-License-Identifier: Apache-2.0
// Java values as plain data: null, a primitive, or a reference to an object of a Heap. The content of an object says whether
// it is a string, a box, a constant, an array, a collection or a stub.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include <heapsum/java/layout.hpp>

namespace heapsum::java {

struct Null {
  bool operator==(const Null&) const = default;
};
struct Primitive {
  classfile::TypeKind kind = classfile::TypeKind::int_;
  std::int64_t bits = 0;
  bool operator==(const Primitive&) const = default;
};
struct Reference {
  std::size_t object = 0;
  bool operator==(const Reference&) const = default;
};
using Value = std::variant<Null, Primitive, Reference>;

/// True for null, false and 0.
bool is_default(const Value& value);

struct JavaField {
  enum class Role : std::uint8_t {
    declared,       // by a Java class; also an element or the length of an array
    initial_value,  // holds what earlier calls left in the static field `text`
    stands_for,     // a boolean: the object is the one in the static field `text`
    pooled,         // a boolean: the string or box is the JDK's shared one of its value
    results,        // leads to the results of the calls of the method `text`
    internal
  };
  Role role = Role::internal;
  std::string owner{};  // the internal name of the class that declares it
  std::string name{};   // as it is declared
  std::string text{};   // "next", "[2]", "Counter.count"
};

struct Field {
  JavaField member{};
  std::string type{};  // for people
  Value value{};
};

using CodeUnits = std::vector<char16_t>;

/// An object that is described by its fields alone.
struct Plain {};
struct String {
  CodeUnits units{};
  bool is_builder = false;
};
struct Box {
  Primitive value{};
  bool is_read = true;  // false: the program never unboxes it
};
/// An enum constant or a class object.
struct Constant {
  std::string text{};  // "Color.RED", "Node.class"; empty if the program does not name it
  std::optional<std::size_t> ordinal{};
};
struct Array {
  std::string element_type{};  // for people
  std::vector<Value> elements{};
};
struct Collection {
  Layout::Kind kind = Layout::Kind::list;
  std::size_t size = 0;
  /// In the order of iteration; the elements of a map are its keys. Those that the path has not read may be missing.
  std::vector<Value> elements{}, values{};
  bool is_complete = true;
  bool is_sorted = false, is_in_access_order = false;
  Value comparator{};
  std::size_t bins = 0;  // of a hash table whose order they decide
};
/// Its fields with the role `results` say what its methods return.
struct Stub {};
/// One call of a symbolic method. Java has no such object.
struct CallResult {};

struct Object {
  /// Strings and boxes have an identity only if the program compares it.
  enum class Identity : std::uint8_t { any, pooled, own };

  std::string of{};    // "p/Outer$Inner", "[I"; empty if Java has no such class
  std::string type{};  // for people
  std::variant<Plain, String, Box, Constant, Array, Collection, Stub, CallResult> content{};
  std::vector<Field> fields{};         // those that the program uses
  std::optional<JavaField> held_in{};  // the object is the one in this static field
  Identity identity = Identity::any;

  template <typename Content>
  [[nodiscard]] const Content* as() const {
    return std::get_if<Content>(&content);
  }
  /// True for a builder, and for a string or box that no literal denotes.
  [[nodiscard]] bool has_own_identity() const {
    return identity == Identity::own || (as<String>() != nullptr && as<String>()->is_builder);
  }
  /// An empty owner is any. Returns null if the program does not use the field.
  [[nodiscard]] const Field* field(std::string_view name, std::string_view owner = {}) const;
};

struct Heap {
  std::vector<Object> objects{};         // numbered as in the machine's heap
  std::optional<std::size_t> statics{};  // the object that has the static fields

  /// Returns null unless the value is a reference.
  [[nodiscard]] const Object* find(const Value& value) const;
  /// Follows a field with the role `results`, call by call. A cyclic list ends after as many calls as there are objects.
  [[nodiscard]] std::vector<const Field*> results(const Value& list) const;
};

}  // namespace heapsum::java
