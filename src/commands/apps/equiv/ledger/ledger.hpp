// SPDX-License-Identifier: Apache-2.0
// The account of changed code. Each changed method and block is open until a row decides it.
#pragma once

#include <vector>

#include "rows.hpp"

namespace heapsum::equiv {

/// The verdict is positive, and rests on an accepted bound, a model or an inferred fact. Each of these can make code look dead.
bool needs_coverage(const Row& row);

/// Makes a row inconclusive if one of these may have kept a changed block from running, and adds an inconclusive row for each
/// changed method that no row reaches and no differing method calls.
void settle(const Versions& versions, std::vector<Row>& rows);

}  // namespace heapsum::equiv
