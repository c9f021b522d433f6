// SPDX-License-Identifier: Apache-2.0
#include "contents.hpp"

#include <algorithm>

namespace heapsum::testgen {

namespace {

constexpr std::size_t kLargest = 32;

/// A stub has answers for the call only, and what the path has not read has no order.
bool can_be_ordered(const java::Heap& heap, const java::Collection& all) {
  const auto is_stub = [&](const java::Value& v) {
    return heap.find(v) != nullptr && heap.find(v)->as<java::Stub>() != nullptr;
  };
  return all.elements.size() == all.size && !is_stub(all.comparator) &&
         std::ranges::none_of(all.elements, is_stub);
}

}  // namespace

std::optional<java::Collection> contents_of(const JavaScene& scene, const java::Heap& heap,
                                            const Object& o) {
  if (scene.collections == Collections::by_fields || o.as<java::Collection>() == nullptr) return {};
  java::Collection all = *o.as<java::Collection>();
  if (all.kind == java::Layout::Kind::optional) return all;
  if (all.size > kLargest || all.elements.size() > all.size) return {};
  const java::Layout& layout = *java::layout_of(o.of);
  // A deque has no nulls, so these were not read.
  if (layout.storage == java::Layout::Storage::ring) std::erase_if(all.elements, java::is_default);
  const bool is_exact = scene.collections == Collections::by_exact_calls;
  // Hashtable.put refuses the nulls that stand for what the path has not read.
  if (is_exact && layout.is_synchronized && all.kind == java::Layout::Kind::map) return {};
  if (is_exact && all.is_sorted && !can_be_ordered(heap, all)) return {};
  if (!is_exact || all.size <= 1) all.bins = 0;
  return all;
}

}  // namespace heapsum::testgen
