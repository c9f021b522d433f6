// SPDX-License-Identifier: Apache-2.0
#include "java_values.hpp"

#include <map>
#include <set>

#include "java_constant.hpp"

namespace heapsum::report {

namespace {

using CellKind = HeapCell::Kind;

HeapSlot element(std::size_t array, std::int64_t index) {
  return {array, syntax::element_slot(static_cast<std::size_t>(index))};
}

}  // namespace

std::string_view unboxing_method(std::string_view internal_name) {
  static const std::map<std::string_view, std::string_view> kAll{
      {"java/lang/Integer", "intValue"},    {"java/lang/Long", "longValue"},
      {"java/lang/Short", "shortValue"},    {"java/lang/Byte", "byteValue"},
      {"java/lang/Character", "charValue"}, {"java/lang/Boolean", "booleanValue"},
      {"java/lang/Float", "floatValue"},    {"java/lang/Double", "doubleValue"}};
  const auto at = kAll.find(internal_name);
  return at == kAll.end() ? std::string_view() : at->second;
}

/// A field that the program does not have is null or 0.
HeapCell JavaValues::get(std::size_t object, std::string_view field) const {
  const auto slot = java_.slot(heap_.class_of(object), field);
  return slot ? heap_.cell({object, *slot}) : HeapCell{CellKind::null};
}

std::optional<std::int64_t> JavaValues::number(std::size_t object, std::string_view field) const {
  const HeapCell cell = get(object, field);
  return cell.kind == CellKind::unknown ? std::nullopt : std::optional(cell.number);
}

/// An array that was never read is null in an input, and counts as empty.
std::optional<std::int64_t> JavaValues::length(HeapCell array) const {
  if (array.kind == CellKind::null) return 0;
  if (array.kind != CellKind::object) return {};
  const HeapCell cell = heap_.cell({array.object, syntax::kLength});
  return cell.kind == CellKind::number ? std::optional(cell.number) : std::nullopt;
}

/// Without a count, all that the object's bytes hold.
std::optional<std::string> JavaValues::characters(std::size_t object,
                                                  std::optional<std::int64_t> count) const {
  const HeapCell bytes = get(object, "value");
  const auto size = length(bytes);
  const auto coder = number(object, "coder");
  if (!size || !coder) return {};
  const std::int64_t width = *coder == 0 ? 1 : 2;
  const std::int64_t end = count.value_or(*size / width) * width;
  if (end < 0 || end > *size) return {};
  std::u16string units(static_cast<std::size_t>(end / width), u'\0');
  for (std::int64_t i = 0; i < end; ++i) {
    const HeapCell cell = heap_.cell(element(bytes.object, i));
    if (cell.kind != CellKind::number) return {};
    units[static_cast<std::size_t>(i / width)] |=
        static_cast<char16_t>((cell.number & 0xff) << (8 * (i % width)));
  }
  return string_literal(units);
}

std::optional<std::string> JavaValues::literal(std::size_t object) const {
  const syntax::ClassId of = heap_.class_of(object);
  const std::string_view name = java_.internal_name(of);
  if (name == "java/lang/String") return characters(object, std::nullopt);
  if (name == "java/lang/Class") {
    const HeapCell named = get(object, "name");
    const auto text = named.kind == CellKind::object ? literal(named.object) : std::nullopt;
    return text ? std::optional(text->substr(1, text->size() - 2) + ".class") : std::nullopt;
  }
  if (!java_.extends(of, "java/lang/Enum")) return {};
  const auto ordinal = number(object, "ordinal");
  const std::string constant = ordinal ? java_.constant(of, *ordinal) : std::string();
  return constant.empty() ? std::nullopt : std::optional(constant);
}

std::optional<std::string> JavaValues::built_string(std::size_t object) const {
  if (!java_.extends(heap_.class_of(object), "java/lang/AbstractStringBuilder")) return {};
  const auto count = number(object, "count");
  return count ? characters(object, count) : std::nullopt;
}

std::optional<HeapSlot> JavaValues::boxed(std::size_t object) const {
  const syntax::ClassId of = heap_.class_of(object);
  if (unboxing_method(java_.internal_name(of)).empty()) return {};
  const auto slot = java_.slot(of, "value");
  return slot ? std::optional(HeapSlot{object, *slot}) : std::nullopt;
}

JavaValues::Slots JavaValues::prefix(std::size_t object, std::string_view array,
                                     std::string_view size) const {
  const HeapCell elements = get(object, array);
  const auto count = number(object, size);
  const auto room = length(elements);
  if (!count || !room || *count < 0 || *count > *room) return {};
  std::vector<HeapSlot> all;
  for (std::int64_t i = 0; i < *count; ++i) all.push_back(element(elements.object, i));
  return all;
}

JavaValues::Slots JavaValues::ring(std::size_t object) const {
  const HeapCell elements = get(object, "elements");
  const auto head = number(object, "head");
  const auto tail = number(object, "tail");
  const auto room = length(elements);
  if (!head || !tail || !room) return {};
  std::vector<HeapSlot> all;
  if (*head == *tail) return all;
  if (*head < 0 || *head >= *room || *tail < 0 || *tail >= *room) return {};
  for (std::int64_t i = *head; i != *tail; i = (i + 1) % *room)
    all.push_back(element(elements.object, i));
  return all;
}

std::optional<std::vector<std::size_t>> JavaValues::chain(HeapCell first,
                                                          std::string_view link) const {
  std::vector<std::size_t> nodes;
  std::set<std::size_t> seen;
  for (HeapCell at = first; at.kind != CellKind::null; at = get(at.object, link)) {
    if (at.kind != CellKind::object || !seen.insert(at.object).second) return {};
    nodes.push_back(at.object);
  }
  return nodes;
}

std::optional<std::vector<std::size_t>> JavaValues::buckets(std::size_t object) const {
  const HeapCell table = get(object, "table");
  const auto count = length(table);
  if (!count) return {};
  std::vector<std::size_t> nodes;
  for (std::int64_t i = 0; i < *count; ++i) {
    const auto bucket = chain(heap_.cell(element(table.object, i)), "next");
    if (!bucket) return {};
    nodes.insert(nodes.end(), bucket->begin(), bucket->end());
  }
  return nodes;
}

std::optional<std::vector<std::size_t>> JavaValues::in_order(HeapCell root) const {
  std::vector<std::size_t> nodes;
  std::vector<std::size_t> ancestors;
  std::set<std::size_t> seen;
  for (HeapCell at = root; at.kind != CellKind::null || !ancestors.empty();) {
    if (at.kind == CellKind::null) {
      nodes.push_back(ancestors.back());
      ancestors.pop_back();
      at = get(nodes.back(), "right");
      continue;
    }
    if (at.kind != CellKind::object || !seen.insert(at.object).second) return {};
    ancestors.push_back(at.object);
    at = get(at.object, "left");
  }
  return nodes;
}

/// A size that was never read is 0 in an input, so only a larger one contradicts the nodes.
JavaValues::Slots JavaValues::of_nodes(const std::optional<std::vector<std::size_t>>& nodes,
                                       std::optional<std::int64_t> size,
                                       const std::vector<std::string_view>& fields) const {
  if (!nodes || !size || (*size != 0 && *size != std::ssize(*nodes))) return {};
  std::vector<HeapSlot> all;
  for (const std::size_t node : *nodes)
    for (const std::string_view field : fields) {
      const auto slot = java_.slot(heap_.class_of(node), field);
      if (!slot) return {};
      all.push_back({node, *slot});
    }
  return all;
}

JavaValues::Slots JavaValues::entries(std::size_t map,
                                      const std::vector<std::string_view>& fields) const {
  const std::string_view name = java_.internal_name(heap_.class_of(map));
  if (name == "java/util/LinkedHashMap" && get(map, "head").kind != CellKind::null)
    return of_nodes(chain(get(map, "head"), "after"), number(map, "size"), fields);
  if (name == "java/util/HashMap" || name == "java/util/LinkedHashMap")
    return of_nodes(buckets(map), number(map, "size"), fields);
  if (name == "java/util/Hashtable") return of_nodes(buckets(map), number(map, "count"), fields);
  if (name == "java/util/TreeMap" && get(map, "comparator").kind == CellKind::null)
    return of_nodes(in_order(get(map, "root")), number(map, "size"), fields);
  return {};
}

JavaValues::Slots JavaValues::list_elements(std::size_t object) const {
  const std::string_view name = java_.internal_name(heap_.class_of(object));
  if (name == "java/util/ArrayList") return prefix(object, "elementData", "size");
  if (name == "java/util/Vector" || name == "java/util/Stack")
    return prefix(object, "elementData", "elementCount");
  if (name == "java/util/LinkedList")
    return of_nodes(chain(get(object, "first"), "next"), number(object, "size"), {"item"});
  return {};
}

JavaValues::Slots JavaValues::other_elements(std::size_t object) const {
  const std::string_view name = java_.internal_name(heap_.class_of(object));
  if (name == "java/util/ArrayDeque") return ring(object);
  if (name == "java/util/PriorityQueue" && get(object, "comparator").kind == CellKind::null)
    return prefix(object, "queue", "size");
  const bool is_tree = name == "java/util/TreeSet";
  if (!is_tree && name != "java/util/HashSet" && name != "java/util/LinkedHashSet") return {};
  const HeapCell map = get(object, is_tree ? "m" : "map");
  if (map.kind == CellKind::null) return std::vector<HeapSlot>();
  return map.kind == CellKind::object ? entries(map.object, {"key"}) : std::nullopt;
}

std::optional<JavaCollection> JavaValues::collection(std::size_t object) const {
  using Kind = JavaCollection::Kind;
  if (java_.is_about_jdk()) return {};  // their fields are what is being checked
  if (Slots all = list_elements(object)) return JavaCollection{Kind::list, std::move(*all)};
  if (Slots all = entries(object, {"key", "value"}))
    return JavaCollection{Kind::map, std::move(*all)};
  if (Slots all = other_elements(object)) return JavaCollection{Kind::other, std::move(*all)};
  return {};
}

}  // namespace heapsum::report
