// SPDX-License-Identifier: Apache-2.0
// What a collection of java.util has, read from its fields, so that a test can make it by `add` and `put`, and ask it by `size`.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "java/java_scene.hpp"

namespace heapsum::testgen {

struct Contents {
  std::size_t size = 0;
  /// In the order of iteration; of a map its keys. Fewer than `size` where the path did not look at them. An Optional has one,
  /// perhaps null, and no size.
  std::vector<InputValue> elements{}, values{};
  bool is_map = false, is_optional = false;
  bool has_order = true;  // that its class promises
  InputValue comparator = semantics::NullValue{};
  bool is_in_order_of_use = false;
  std::size_t bins = 0;  // of a hash table, where the test keeps them
};

/// Nothing: it is of another class, or its fields make no small collection.
std::optional<Contents> contents_of(const JavaScene& scene, const semantics::InputHeap& heap,
                                    const Object& o);

}  // namespace heapsum::testgen
