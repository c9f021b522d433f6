// SPDX-License-Identifier: Apache-2.0
#include "hash_codes.hpp"

#include <algorithm>
#include <array>
#include <bit>

#include <heapsum/lower/lower.hpp>

namespace heapsum::java {

namespace {

std::optional<std::uint32_t> hash_code(const Object* key) {
  using classfile::TypeKind;
  if (key == nullptr) return {};
  if (const auto* string = key->as<String>(); string != nullptr && !string->is_builder) {
    std::uint32_t hash = 0;
    for (const char16_t unit : string->units) hash = 31 * hash + unit;
    return hash;
  }
  const auto* box = key->as<Box>();
  if (box == nullptr) return {};
  const TypeKind kind = box->value.kind;
  const auto bits = static_cast<std::uint64_t>(box->value.bits);
  if (kind == TypeKind::float_ || kind == TypeKind::double_) return {};
  if (kind == TypeKind::boolean) return bits != 0 ? 1231 : 1237;
  return static_cast<std::uint32_t>(kind == TypeKind::long_ ? bits ^ bits >> 32 : bits);
}

void fill_in(Object& object, const std::string& owner, const std::string& name, Primitive value) {
  const auto known = std::ranges::find_if(object.fields, [&](const Field& f) {
    return f.member.owner == owner && f.member.name == name;
  });
  const char* type = value.kind == classfile::TypeKind::float_ ? "float" : "int";
  if (known == object.fields.end())
    object.fields.push_back({{JavaField::Role::declared, owner, name, name}, type, value});
  else
    known->value = value;
}

struct TableClass {
  const char *table, *node;
  std::uint32_t (*stored)(std::uint32_t hash);
  bool has_load_factor;
};

constexpr auto kTableClasses = std::to_array<TableClass>({
    {"java/util/HashMap", "java/util/HashMap$Node", [](std::uint32_t h) { return h ^ h >> 16; },
     true},
    {"java/util/Hashtable", "java/util/Hashtable$Entry", [](std::uint32_t h) { return h; }, true},
    {"java/util/concurrent/ConcurrentHashMap", "java/util/concurrent/ConcurrentHashMap$Node",
     [](std::uint32_t h) { return (h ^ h >> 16) & 0x7fffffffU; }, false},
});

}  // namespace

void complete_hash_tables(const JavaView& view, Heap& heap) {
  using classfile::TypeKind;
  const auto is_model = [](const auto& c) { return c.second == "java/util/HeapsumKeys"; };
  if (std::ranges::none_of(view.names().classes, is_model)) return;
  for (Object& object : heap.objects)
    for (const TableClass& c : kTableClasses) {
      const Field* factor = object.field("loadFactor", c.table);
      if (c.has_load_factor && object.of != "java/util/Properties" &&
          object.field("table", c.table) != nullptr &&
          (factor == nullptr || is_default(factor->value)))
        fill_in(object, c.table, "loadFactor",
                {TypeKind::float_, std::bit_cast<std::int32_t>(0.75F)});
      const Field* key = object.field(kKey, c.node);
      if (const auto hash = key == nullptr ? std::nullopt : hash_code(heap.find(key->value)))
        fill_in(object, c.node, "hash",
                {TypeKind::int_, static_cast<std::int32_t>(c.stored(*hash))});
    }
}

}  // namespace heapsum::java
