// SPDX-License-Identifier: Apache-2.0
// Sorts the objects that a location may hold into input classes, level by level of the location's type arguments.
#pragma once

#include <heapsum/assumptions/input_classes.hpp>

#include "declared.hpp"
#include "escape/escape.hpp"

namespace heapsum::assumptions {

/// A field, a captured variable, or the elements that a class inherits.
struct Location {
  const Klass* owner;
  std::vector<Node> nodes;
  std::vector<GenericType> types;
  std::set<std::string> unread{};  // the types of elements that do not matter
};

struct Stored {
  InputClasses classes{};
  std::set<SiteId> unmodelled{};
};

/// The contents of a container that callers can fill are all that has escaped. So the nested levels of most locations have the
/// same nodes, and a walk from these covers much of the graph. Each is made once.
struct NestedWalks {
  std::map<std::vector<Node>, std::vector<Node>> carried{};
  std::map<std::vector<Node>, std::shared_ptr<const Provenance>> provenances{};
};

Stored stored_at(OwnCode& code, Escape& escape, NestedWalks& walks, const Location& location);

/// Returns classes such that each object of the nodes is an instance of one; none if that says no more than their type.
std::set<std::string> bounding_classes(OwnCode& code, Escape& escape,
                                       const std::vector<Node>& nodes, const std::string& type);

}  // namespace heapsum::assumptions
