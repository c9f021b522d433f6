// SPDX-License-Identifier: Apache-2.0
#include <heapsum/java/jdk_strings.hpp>

#include <algorithm>

namespace heapsum::java {

namespace {

/// An input may have any capacity, and a replay allocates only a moderate one.
std::size_t capacity_of(const Object& string) {
  constexpr std::int64_t kLargest = 1 << 16;
  const Field* given = string.field("capacity");
  const std::int64_t n = given == nullptr ? 0 : std::get<Primitive>(given->value).bits;
  return std::max(string.as<String>()->units.size(),
                  static_cast<std::size_t>(std::clamp<std::int64_t>(n, 0, kLargest)));
}

Object bytes_of(const Object& string, std::size_t width) {
  Array bytes{"byte"};
  for (const char16_t unit : string.as<String>()->units)
    for (std::size_t i = 0; i < width; ++i)
      bytes.elements.emplace_back(
          Primitive{classfile::TypeKind::byte, static_cast<std::int8_t>(unit >> (8 * i))});
  bytes.elements.resize(capacity_of(string) * width, Primitive{classfile::TypeKind::byte});
  return {"[B", "byte[]", std::move(bytes)};
}

}  // namespace

Heap with_jdk_strings(const Heap& modelled) {
  Heap all = modelled;
  for (std::size_t n = 0; n < all.objects.size(); ++n) {
    const Object& given = modelled.objects[n];
    const auto* string = given.as<String>();
    if (string == nullptr) continue;
    std::vector<Field>& fields = all.objects[n].fields;
    std::erase_if(fields, [](const Field& f) { return f.member.name == "capacity"; });
    const Layout& layout = *layout_of(given.of);
    const Field* content = given.field(layout.content);
    const Object* chars = content == nullptr ? nullptr : modelled.find(content->value);
    if (chars == nullptr || chars->of != "[C") continue;
    const bool is_wide = std::ranges::any_of(string->units, [](char16_t u) { return u > 0xff; });
    all.objects[std::get<Reference>(content->value).object] = bytes_of(given, is_wide ? 2 : 1);
    const auto add = [&](std::string_view name, std::int64_t number) {
      fields.push_back({{JavaField::Role::declared, content->member.owner, std::string(name)},
                        {},
                        Primitive{.bits = number}});
    };
    add(kCoder, is_wide ? 1 : 0);
    if (string->is_builder) add(layout.size, std::ssize(string->units));
  }
  return all;
}

}  // namespace heapsum::java
