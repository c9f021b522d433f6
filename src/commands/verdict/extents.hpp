// SPDX-License-Identifier: Apache-2.0
// Splits the verdict of --keeps into its two claims: the method keeps the invariant, and it does not fail.
#pragma once

#include "assessment.hpp"

namespace heapsum::verdict {

/// Requires: the table has a search.
report::Extents extents_of(const Table& table, const Assessment& found);

}  // namespace heapsum::verdict
