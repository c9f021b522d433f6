// SPDX-License-Identifier: Apache-2.0
// Writes what a method may change as members of the class: one gives the object of a location as it is at entry, and one
// makes the part of it that may differ. A range of elements frees its whole array, and a condition keeps the other elements.
#pragma once

#include <optional>
#include <vector>

#include "clause_writer.hpp"
#include "contract.hpp"

namespace heapsum::jml {

/// The union of the case's assignable clauses. Nothing: the method may change anything, or a location is not checked.
std::optional<ContractFrame> frame_of(const Case& c, const Shape& shape, const Types& types,
                                      ClauseWriter& writer, Ledger& ledger, Made& into);

}  // namespace heapsum::jml
