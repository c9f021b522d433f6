// SPDX-License-Identifier: Apache-2.0
// What a method does with the links of a node that it gets. A link is a field of the node that refers to such a node.
//
// The answers excuse a failure, so each is true only where the code shows it. The walks see the heap instead (Holders.java).
#pragma once

#include <heapsum/analysis/code.hpp>

namespace heapsum::callers {

struct LinkUse {
  /// No run returns without copying a link of the node elsewhere, some copy goes into the same link of another node, and the
  /// method reads no flag of the node. So it is not written for a node outside the structure.
  bool needs_linked = false;
  /// Besides, that other node is one that it finds, and it neither stores the node nor links it to any other.
  bool removes = false;
};

/// The node is the parameter in this slot of the local variables.
LinkUse link_use(analysis::Code& code, const classfile::MethodPlace& method, std::size_t slot);

}  // namespace heapsum::callers
