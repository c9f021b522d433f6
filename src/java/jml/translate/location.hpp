// SPDX-License-Identifier: Apache-2.0
// What an assignable clause names, taken apart: "head.next", "items[*]", "this.*".
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "resolve/types.hpp"

namespace heapsum::jml {

/// A part of the heap. Its object is an expression of Java, which is null where one of `steps` is.
struct StoreLocation {
  enum class Part : std::uint8_t {
    field,
    fields,
    element,
    elements,
    objects
  };  // objects: all of `type`
  Part part = Part::field;
  std::string type;                // of the object, as the source declares it
  std::string object;              // empty: it is a static field of `type`
  std::vector<std::string> steps;  // what is before the last dot of `object`, the shortest first
  std::string field;               // of field
  std::optional<Stretch> index{};  // of element; of elements, the first of a range
  std::optional<Stretch> last{};   // of a range; empty: up to the end
  Stretch array{};                 // of element and elements

  [[nodiscard]] bool is_of_this() const { return object == "this" || object.starts_with("this."); }
};

/// `wrong`: no method can promise it; `why_not`: it is outside of the part.
struct ReadLocation {
  std::optional<StoreLocation> read;
  std::string wrong, why_not;
};

/// The types of fields are known for the classes of the woven sources.
ReadLocation read_location(const Tokens& words, Stretch in, const Types& types,
                           const TypeOutline& of, const MethodOutline& m);

/// Splits a list of locations, and replaces each data group by its members.
std::vector<Tokens> locations_in(const Tokens& words, const Types& types, const TypeOutline& of,
                                 const MethodOutline& m);

}  // namespace heapsum::jml
