// SPDX-License-Identifier: Apache-2.0
#include <heapsum/java/layout.hpp>

#include <algorithm>
#include <array>

namespace heapsum::java {

namespace {

using classfile::TypeKind;
using Kind = Layout::Kind;
using Storage = Layout::Storage;

constexpr Layout box(std::string_view of, std::string_view getter, TypeKind primitive) {
  return {.of = of,
          .kind = Kind::box,
          .storage = Storage::field,
          .content = "value",
          .getter = getter,
          .primitive = primitive};
}

constexpr Layout unordered(Layout layout) {
  layout.has_order = false;
  return layout;
}

constexpr Layout synchronised(Layout layout) {
  layout.is_synchronized = true;
  return layout;
}

constexpr Layout sorted(Layout layout) {
  layout.comparator = "comparator";
  return layout;
}

constexpr auto kLayouts = std::to_array<Layout>({
    {"java/lang/String", Kind::string, Storage::characters, "value"},
    {"java/lang/AbstractStringBuilder", Kind::builder, Storage::characters, "value", "count"},
    {"java/lang/StringBuilder", Kind::builder, Storage::characters, "value", "count"},
    {"java/lang/StringBuffer", Kind::builder, Storage::characters, "value", "count"},
    box("java/lang/Boolean", "booleanValue", TypeKind::boolean),
    box("java/lang/Byte", "byteValue", TypeKind::byte),
    box("java/lang/Short", "shortValue", TypeKind::short_),
    box("java/lang/Character", "charValue", TypeKind::char_),
    box("java/lang/Integer", "intValue", TypeKind::int_),
    box("java/lang/Long", "longValue", TypeKind::long_),
    box("java/lang/Float", "floatValue", TypeKind::float_),
    box("java/lang/Double", "doubleValue", TypeKind::double_),
    {kEnum, Kind::constant, Storage::field, "ordinal"},
    {"java/lang/Class", Kind::class_object, Storage::field, "name"},
    {"java/util/Optional", Kind::optional, Storage::field, "value"},
    {"java/util/ArrayList", Kind::list, Storage::prefix, "elementData", "size"},
    synchronised({"java/util/Vector", Kind::list, Storage::prefix, "elementData", "elementCount"}),
    synchronised({"java/util/Stack", Kind::list, Storage::prefix, "elementData", "elementCount"}),
    {"java/util/LinkedList", Kind::list, Storage::chain, {}, "size", "first", "next", "last"},
    {"java/util/ArrayDeque", Kind::queue, Storage::ring, "elements", {}, "head", {}, "tail"},
    unordered(sorted({"java/util/PriorityQueue", Kind::queue, Storage::prefix, "queue", "size"})),
    unordered({"java/util/HashSet", Kind::set, Storage::keys, "map"}),
    {"java/util/LinkedHashSet", Kind::set, Storage::keys, "map"},
    {"java/util/TreeSet", Kind::set, Storage::keys, "m"},
    unordered({"java/util/HashMap", Kind::map, Storage::table, "table", "size"}),
    unordered(synchronised({"java/util/Hashtable", Kind::map, Storage::table, "table", "count"})),
    {.of = "java/util/LinkedHashMap",
     .kind = Kind::map,
     .storage = Storage::linked_table,
     .content = "table",
     .size = "size",
     .first = "head",
     .link = "after",
     .last = "tail",
     .access_order = "accessOrder"},
    sorted({"java/util/TreeMap", Kind::map, Storage::tree, "root", "size"}),
});

}  // namespace

const Layout* layout_of(std::string_view internal_name) {
  const auto* const at = std::ranges::find(kLayouts, internal_name, &Layout::of);
  return at == kLayouts.end() ? nullptr : at;
}

}  // namespace heapsum::java
