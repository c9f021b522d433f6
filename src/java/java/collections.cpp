// SPDX-License-Identifier: Apache-2.0
// The members of Reader that walk collections.
#include <heapsum/java/reader.hpp>

#include <algorithm>
#include <set>

namespace heapsum::java {

Reader::Slots Reader::collection(std::size_t object) const {
  const Layout* layout = view_.layout(class_of_(object));
  // The fields of the JDK's collections may be what is being checked.
  if (layout == nullptr || !layout->is_collection() || view_.is_about_jdk()) return {};
  Slots all = with_order(object, *layout);
  const auto has_slot = [](const std::optional<HeapSlot>& at) { return at.has_value(); };
  if (all)
    all->is_complete = all->is_complete && std::ranges::all_of(all->elements, has_slot) &&
                       std::ranges::all_of(all->values, has_slot);
  return all;
}

Reader::Slots Reader::with_order(std::size_t object, const Layout& layout) const {
  if (layout.storage == Layout::Storage::keys) return keys(get(object, layout.content));
  Slots all = stored(object, layout);
  if (!all) return all;
  all->is_sorted = !layout.comparator.empty();
  if (get(object, layout.comparator).kind != Cell::Kind::null)
    all->comparator = slot(object, layout.comparator);
  all->access_order = slot(object, layout.access_order);
  if (layout.storage == Layout::Storage::table) all->bins = *length(get(object, layout.content));
  return all;
}

Reader::Slots Reader::stored(std::size_t object, const Layout& layout) const {
  const Cell content = get(object, layout.content);
  const Cell first = get(object, layout.first);
  switch (layout.storage) {
    case Layout::Storage::field: return CollectionSlots{.elements = {slot(object, layout.content)}};
    case Layout::Storage::prefix: return prefix(object, layout);
    case Layout::Storage::ring: return ring(object, layout);
    case Layout::Storage::chain: return of_nodes(object, layout, chain(first, layout.link));
    case Layout::Storage::table: return of_nodes(object, layout, bins(content));
    case Layout::Storage::linked_table:
      return of_nodes(object, layout,
                      first.kind == Cell::Kind::null ? bins(content) : chain(first, layout.link));
    case Layout::Storage::tree: return of_nodes(object, layout, in_order(content));
    case Layout::Storage::keys:
    case Layout::Storage::characters: break;
  }
  return {};
}

Reader::Slots Reader::prefix(std::size_t object, const Layout& layout) const {
  const Cell array = get(object, layout.content);
  const auto size = count(object, layout.size);
  const auto capacity = length(array);
  if (!size || !capacity) return {};
  CollectionSlots all{.size = *size, .is_complete = *size <= *capacity};
  for (std::size_t i = 0; i < std::min(*size, *capacity); ++i)
    all.elements.emplace_back(HeapSlot{array.object, syntax::element_slot(i)});
  return all;
}

Reader::Slots Reader::ring(std::size_t object, const Layout& layout) const {
  const Cell array = get(object, layout.content);
  const auto head = count(object, layout.first);
  const auto tail = count(object, layout.last);
  const auto capacity = length(array);
  if (!head || !tail || !capacity) return {};
  CollectionSlots all;
  if (*head == *tail) return all;
  if (std::max(*head, *tail) >= *capacity) return {};
  for (std::size_t i = *head; i != *tail; i = (i + 1) % *capacity)
    all.elements.emplace_back(HeapSlot{array.object, syntax::element_slot(i)});
  all.size = all.elements.size();
  return all;
}

Reader::Slots Reader::keys(Cell map) const {
  if (map.kind == Cell::Kind::null) return CollectionSlots{};
  const Layout* layout =
      map.kind == Cell::Kind::object ? view_.layout(class_of_(map.object)) : nullptr;
  if (layout == nullptr || layout->kind != Layout::Kind::map) return {};
  Slots all = with_order(map.object, *layout);
  if (all) all->values.clear();
  return all;
}

Reader::Slots Reader::of_nodes(std::size_t object, const Layout& layout, const Nodes& nodes) const {
  const auto size = count(object, layout.size);
  if (!nodes || !size) return {};
  // A size that was never read is 0 in an input.
  CollectionSlots all{.size = *size, .is_complete = *size == 0 || *size == nodes->size()};
  const bool is_map = layout.kind == Layout::Kind::map;
  for (const std::size_t node : *nodes) {
    all.elements.push_back(slot(node, is_map ? kKey : kItem));
    if (is_map) all.values.push_back(slot(node, kValue));
  }
  return all;
}

Reader::Nodes Reader::chain(Cell first, std::string_view link) const {
  std::vector<std::size_t> nodes;
  std::set<std::size_t> seen;
  for (Cell at = first; at.kind != Cell::Kind::null; at = get(at.object, link)) {
    if (at.kind != Cell::Kind::object || !seen.insert(at.object).second) return {};
    nodes.push_back(at.object);
  }
  return nodes;
}

Reader::Nodes Reader::bins(Cell table) const {
  const auto size = length(table);
  if (!size) return {};
  std::vector<std::size_t> nodes;
  for (std::size_t i = 0; i < *size; ++i) {
    const Nodes bin = chain(cell_({table.object, syntax::element_slot(i)}), kNextInBin);
    if (!bin) return {};
    nodes.insert(nodes.end(), bin->begin(), bin->end());
  }
  return nodes;
}

Reader::Nodes Reader::in_order(Cell root) const {
  std::vector<std::size_t> nodes;
  std::vector<std::size_t> ancestors;
  std::set<std::size_t> seen;
  for (Cell at = root; at.kind != Cell::Kind::null || !ancestors.empty();) {
    if (at.kind == Cell::Kind::null) {
      nodes.push_back(ancestors.back());
      ancestors.pop_back();
      at = get(nodes.back(), kRight);
      continue;
    }
    if (at.kind != Cell::Kind::object || !seen.insert(at.object).second) return {};
    ancestors.push_back(at.object);
    at = get(at.object, kLeft);
  }
  return nodes;
}

}  // namespace heapsum::java
