// SPDX-License-Identifier: Apache-2.0
#include "types.hpp"

#include <algorithm>

#include <heapsum/syntax/standard.hpp>

namespace heapsum::lower {

using classfile::FieldType;
using classfile::TypeKind;

constexpr std::string_view kPackage = "java/lang/";

std::optional<std::string_view> language_class(std::string_view name) {
  if (!name.starts_with(kPackage)) return {};
  name.remove_prefix(kPackage.size());
  const bool standard = std::ranges::any_of(
      syntax::kStandardClasses, [&](const syntax::StandardClass& c) { return c.name == name; });
  if (standard || name == syntax::kObject || name == syntax::kString) return name;
  return {};
}

std::optional<std::string> language_super(std::string_view name) {
  const auto standard = language_class(name);
  if (!standard) return {};
  for (const syntax::StandardClass& c : syntax::kStandardClasses)
    if (c.name == standard && !c.super.empty()) return std::string(kPackage) + std::string(c.super);
  return std::string(kObject);
}

Type type_of(const FieldType& type) {
  if (type.is_reference()) return object(name_of(type));
  switch (type.kind) {
    case TypeKind::boolean: return {Type::Kind::boolean};
    case TypeKind::char_: return {Type::Kind::character};
    case TypeKind::byte: return {Type::Kind::byte};
    case TypeKind::short_: return {Type::Kind::short_integer};
    case TypeKind::int_: return {Type::Kind::integer};
    case TypeKind::long_: return {Type::Kind::long_integer};
    case TypeKind::float_: return {Type::Kind::float_number};
    case TypeKind::double_: return {Type::Kind::double_number};
    case TypeKind::reference: break;
  }
  return {};
}

Type stored(Type type) {
  const bool is_short = type.kind == Type::Kind::byte || type.kind == Type::Kind::short_integer ||
                        type.kind == Type::Kind::character;
  if (is_short) type.kind = Type::Kind::integer;
  return type;
}

}  // namespace heapsum::lower
