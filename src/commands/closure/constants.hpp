// SPDX-License-Identifier: Apache-2.0
// The objects that the JDK and the literals allocate at their first use. All states share them, since each order of first uses
// would otherwise be a state of its own.
#pragma once

#include <map>

#include "run.hpp"

namespace heapsum::closure {

class Constants {
 public:
  explicit Constants(World& world) : world_(world), heap_(world.start().heap) {}

  /// Returns a heap with only the constants, and with all static fields that the program has by now.
  const Heap& heap();
  [[nodiscard]] bool has(Location l) const { return l.index() < heap_.made_count(); }

  enum class Change : std::uint8_t { none, first_use, other };
  /// Takes over what a call has initialized. After a first use, the heaps that were built before are void.
  Change absorb(const Heap& before, const Heap& after);

 private:
  World& world_;
  Heap heap_;
};

/// Both are the same term, or the same location.
bool is_same_value(const Value& a, const Value& b);

}  // namespace heapsum::closure
