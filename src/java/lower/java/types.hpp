// SPDX-License-Identifier: Apache-2.0
// What a local variable or stack entry holds, as the lowering knows it.
#pragma once

#include <array>
#include <cstdint>
#include <string>

#include <heapsum/classfile/class_file.hpp>

#include "java.hpp"

namespace heapsum::lower {

struct Type {
  // nothing: unusable, or never read. bit: the constants 0 and 1, an int or a boolean. fresh: an object
  // whose constructor was not called yet.
  enum class Kind : std::uint8_t {
    nothing,
    bit,
    boolean,
    byte,
    short_integer,
    character,
    integer,
    long_integer,
    float_number,
    double_number,
    null,
    object,
    fresh
  };
  Kind kind = Kind::nothing;
  std::string of{};  // object, fresh: a class by its internal name, or an array by its descriptor
  classfile::Pc made_at = 0;  // fresh

  bool operator==(const Type&) const = default;
  [[nodiscard]] bool is_int() const { return kind >= Kind::bit && kind <= Kind::integer; }
  [[nodiscard]] bool is_reference() const { return kind == Kind::null || kind == Kind::object; }
  [[nodiscard]] bool is_wide() const {
    return kind == Kind::long_integer || kind == Kind::double_number;
  }
};

inline const Type kBoolean{Type::Kind::boolean}, kInt{Type::Kind::integer},
    kLong{Type::Kind::long_integer}, kFloat{Type::Kind::float_number},
    kDouble{Type::Kind::double_number};
inline Type object(std::string name) { return {Type::Kind::object, std::move(name)}; }

/// Returns the type of an array by its descriptor, or of a class by its name. The result points into `name`.
inline classfile::FieldType type_named(std::string_view name) {
  return classfile::parse_class_constant(name).value_or(classfile::FieldType{});
}

struct Primitive {
  Type::Kind kind;
  std::string_view name, zero;  // in Javalite
};
/// By classfile::TypeKind.
inline constexpr std::array<Primitive, 8> kPrimitives{
    {{Type::Kind::boolean, "bool", "false"},
     {Type::Kind::character, "char", "(char 0)"},
     {Type::Kind::float_number, "float", "0f"},
     {Type::Kind::double_number, "double", "0.0"},
     {Type::Kind::byte, "byte", "(byte 0)"},
     {Type::Kind::short_integer, "short", "(short 0)"},
     {Type::Kind::integer, "int", "0"},
     {Type::Kind::long_integer, "long", "0"}}};
inline const Primitive& primitive(classfile::TypeKind kind) {
  return kPrimitives.at(static_cast<std::size_t>(kind));
}

/// The type of a value that is declared so.
Type type_of(const classfile::FieldType& type);
/// In a variable: ints of all sizes are one.
Type stored(Type type);

}  // namespace heapsum::lower
