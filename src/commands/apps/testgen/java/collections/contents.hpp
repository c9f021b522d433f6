// SPDX-License-Identifier: Apache-2.0
// Chooses the collections that a test builds by `add` and `put`, and asks by `size`.
#pragma once

#include <optional>

#include "java/java_scene.hpp"

namespace heapsum::testgen {

/// Nothing: it is of another class, or its fields make no small collection.
std::optional<java::Collection> contents_of(const JavaScene& scene, const java::Heap& heap,
                                            const Object& o);

}  // namespace heapsum::testgen
