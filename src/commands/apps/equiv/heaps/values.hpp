// SPDX-License-Identifier: Apache-2.0
// Equality of values across the two final heaps, as formulas. New objects that need a partner are matching.hpp's job.
#pragma once

#include <set>
#include <utility>

#include "schema.hpp"
#include "view.hpp"

namespace heapsum::equiv {

class Equality {
 public:
  /// All outlive it. In each function, the first operand is of the old heap.
  Equality(Schema& schema, const HeapView& before, const HeapView& after)
      : schema_(schema), before_(before), after_(after), terms_(before.terms()) {}

  /// Both are the same number or boolean, null, the same input object or token, or strings, boxes, enum constants or value-based objects with
  /// the same content.
  Formula same(const Held& a, const Held& b);
  /// The same, but arrays are compared by their elements.
  Formula same_argument(const Held& a, const Held& b);
  /// Two StringBuilders have the same characters.
  Formula same_characters(Location a, Location b, ClassId of);

 private:
  Formula same_references(const LocationSet& a, const LocationSet& b);
  Formula same_value(Location a, Location b);
  Formula same_value(Location a, Location b, ClassId of);
  Formula same_fields(Location a, Location b, ClassId of);
  Formula same_bytes(const LocationSet& a, const LocationSet& b, std::optional<NumberTerm> count);
  bool may_be_value(const HeapView& heap, Location l);

  Schema& schema_;
  const HeapView &before_, &after_;
  guard::Terms& terms_;
  std::set<std::pair<Location, Location>> comparing_{};
};

}  // namespace heapsum::equiv
