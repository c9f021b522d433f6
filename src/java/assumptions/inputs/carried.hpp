// SPDX-License-Identifier: Apache-2.0
// The points-to graph loses an object in a stream, a lambda or a generic method of the JDK: a site without a type comes out.
// This finds the objects that went in.
#pragma once

#include "escape/escape.hpp"

namespace heapsum::assumptions {

bool is_untyped(const Site& site);

/// Returns the nodes, and those whose objects may arrive there as a site without a type.
std::vector<Node> with_carried(OwnCode& code, Escape& escape, const std::vector<Node>& nodes);

}  // namespace heapsum::assumptions
