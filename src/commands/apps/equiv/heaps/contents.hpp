// SPDX-License-Identifier: Apache-2.0
// The contents of the JDK's collections in a symbolic heap, read off their fields.
#pragma once

#include <functional>
#include <vector>

#include "schema.hpp"
#include "view.hpp"

namespace heapsum::equiv {

struct MapEntry {
  Formula present;
  LocationSet key,
      value;  // a chain or subtree that nobody has read is one entry, with a token as its key
};

struct Contents {
  NumberTerm size{};
  /// Item i counts if i < size. They are the elements of a list or deque, or the keys of a linked map. The last item may be
  /// a token that stands for all further ones.
  std::vector<LocationSet> items{};
  std::vector<MapEntry> entries{};
  LocationSet parts{};           // the nodes and arrays that belong to it alone; the guards overlap
  Formula hidden = guard::no();  // the items are not all that may have changed
};

/// Returns false only if the path refutes the formula.
using MayHold = std::function<bool(Formula)>;

/// A set has no contents of its own, a builder has only parts, and an object that is not a container has nothing.
Contents contents_of(Schema& schema, const HeapView& heap, guard::Cell<Location> object, ClassId of,
                     const MayHold& may_hold);

}  // namespace heapsum::equiv
