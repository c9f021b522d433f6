// SPDX-License-Identifier: Apache-2.0
#include "types.hpp"

#include <algorithm>

#include <heapsum/syntax/standard.hpp>

namespace heapsum::lower {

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

Type type_of(const classfile::FieldType& type) {
  return type.is_reference() ? object(name_of(type)) : Type{primitive(type.kind).kind};
}

Type stored(Type type) {
  const bool is_short = type.kind == Type::Kind::byte || type.kind == Type::Kind::short_integer ||
                        type.kind == Type::Kind::character;
  if (is_short) type.kind = Type::Kind::integer;
  return type;
}

}  // namespace heapsum::lower
