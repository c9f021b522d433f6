// SPDX-License-Identifier: Apache-2.0
// Tells the views and immutable collections whose reads behave as those of a usual collection.
#pragma once

#include "escape/escape.hpp"

namespace heapsum::assumptions {

/// The own methods that an entry may run.
using Readers = std::set<const classfile::Method*>;

/// While only the readers run, the object keeps its elements, and a read of it cannot fail where that of a usual collection
/// succeeds.
bool is_readable(OwnCode& code, Escape& escape, SiteId id, const Readers& readers);

}  // namespace heapsum::assumptions
