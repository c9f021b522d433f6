// SPDX-License-Identifier: Apache-2.0
// The objects of a concrete state as an indented tree or a chain, with one line for each node, and as a picture.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include <heapsum/naming/named_places.hpp>
#include <heapsum/semantics/config.hpp>

namespace heapsum::check {

struct ShownStructure {
  std::vector<std::string> lines{};
  report::HeapPicture picture{};
  std::map<semantics::Location, std::size_t> index{};  // of the line, and of the picture's object
};

/// An object has one name in all states that it shows.
class StructurePrinter {
 public:
  using Roots = std::vector<std::pair<std::string, semantics::Value>>;

  explicit StructurePrinter(const report::NamedPlaces& places) : places_(places) {}

  ShownStructure shown(const guard::Terms& terms, const semantics::Config& c, const Roots& roots);
  /// Returns the name of a node, and any other value as its holder's line has it.
  std::string text_of(const guard::Terms& terms, const semantics::Config& c,
                      const semantics::Value& value);
  /// Empty for an object that no state has shown.
  [[nodiscard]] std::string name_of(semantics::Location object) const;

 private:
  class Walk;

  const report::NamedPlaces& places_;
  std::map<semantics::Location, std::string> names_;
  std::size_t old_nodes_ = 0, new_nodes_ = 0;
};

/// Returns the object that a value of a concrete run is, or null.
semantics::Location object_in(const semantics::Value& value);

}  // namespace heapsum::check
