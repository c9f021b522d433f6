// SPDX-License-Identifier: Apache-2.0
// The owner of each part in one concrete heap, and the objects that callers can get there.
#pragma once

#include <map>
#include <set>
#include <vector>

#include <heapsum/semantics/config.hpp>

#include "footprint.hpp"

namespace heapsum::check {

struct HeapEdge {
  syntax::FieldOf field;
  syntax::FieldSlot slot;
  semantics::Location to;  // may be null
};
/// Returns the references in an object of a concrete heap, apart from those in ghost fields.
std::vector<HeapEdge> edges_of(const syntax::Program& program, const semantics::Heap& heap,
                               semantics::Location object);

class Parts {
 public:
  using Location = semantics::Location;

  struct Part {
    Location
        owner;  // an asserted object, the holder of the static fields, or any other object for an open part
    Depths depths;
  };
  /// A part has a second owner, or an open one is also where callers get it. Then `other` is null.
  struct Breach {
    Location part, owner, other;
  };

  /// Callers have the `given` objects, and all that the static fields hold.
  Parts(const Footprint& footprint, const semantics::Heap& heap, const std::set<Location>& asserted,
        std::vector<Location> given);

  /// It is an asserted object, or a part of one.
  [[nodiscard]] bool is_own(Location l) const {
    return parts.contains(l) && asserted_.contains(parts.at(l).owner);
  }
  [[nodiscard]] bool is_static(Location l) const {
    return parts.contains(l) && parts.at(l).owner == statics_;
  }

  std::map<Location, Part> parts;
  std::set<Location> outside;  // callers can get them, and they are no parts
  std::optional<Breach> breach;

 private:
  [[nodiscard]] bool is_fixed(Location l) const;
  [[nodiscard]] bool is_open(Location l, Depths depths) const;
  void add_parts(Location owner, Location first, Depths depths);
  bool takes(Location owner, Location l, Depths depths);
  void add_outside();

  const Footprint& footprint_;
  const semantics::Heap& heap_;
  std::set<Location> asserted_;
  Location statics_;
  std::vector<Location> given_;
};

}  // namespace heapsum::check
