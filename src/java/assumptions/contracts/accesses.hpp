// SPDX-License-Identifier: Apache-2.0
// The heap accesses of one method and its callees, each with the origins of its object.
// Unlike the points-to graph, an origin is relative to one call: it tells the receiver from other objects of its class.
#pragma once

#include <functional>
#include <set>

#include "code/own_code.hpp"

namespace heapsum::assumptions {

/// A field, or the elements of the array or collection in it.
struct Link {
  const classfile::Field* field = nullptr;
  bool is_element = false;
  // NOLINTNEXTLINE(readability-implicit-bool-conversion): it is in the comparison that the compiler writes
  auto operator<=>(const Link&) const = default;
};

struct Origin {
  /// `constructed`: a constructor of the holder class runs on it. `peer`: a holder that was loaded from the heap.
  enum class Root : std::uint8_t { argument, allocated, constructed, peer, statics, unknown };
  Root root = Root::unknown;
  std::size_t method = 0;     // that allocates the root
  Def def = 0;                // the parameter or the allocation
  std::string_view outer{};   // the root is the enclosing object in this field
  bool is_loaded = false;     // the object is reached from the root
  bool is_in_holder = false;  // through a field of the holder class
  bool is_shared = false;     // through a shared link
  Link last{};

  [[nodiscard]] Origin start() const { return {root, method, def, outer}; }
  // NOLINTNEXTLINE(readability-implicit-bool-conversion): it is in the comparison that the compiler writes
  auto operator<=>(const Origin&) const = default;
};
using Origins = std::set<Origin>;

struct Access {
  enum class Of : std::uint8_t { field, array, library_object };
  At at;
  std::size_t word;  // the operand with the object
  Of of;
  const classfile::Field* field;
  Origins objects;   // empty for a static field
  Origins stored{};  // the references that a write stores
};

struct Accesses {
  std::vector<Access> reads{}, writes{};
  std::vector<std::pair<At, Origins>>
      skipped{};  // calls that were not followed, with their receivers
};

/// The class whose objects hold the state of interest.
struct Holder {
  const Klass* type;
  std::set<Link> shared{};  // two holders may reach one object through these
};

/// Follows calls and the bodies of created lambdas, but no class initializers.
Accesses accesses_of(OwnCode& code, const OwnMethod& method, const Holder& holder,
                     const std::function<bool(const OwnMethod&)>& is_skipped);

}  // namespace heapsum::assumptions
