// SPDX-License-Identifier: Apache-2.0
// What the two versions of a pair must agree on (docs/reference/java-commands.md).
//
// Each function returns the first difference that the path admits. What it cannot compare counts as one.
#pragma once

#include "constants.hpp"

namespace heapsum::closure {

using Difference = std::optional<Pairing::Difference>;

/// Compares numbers, elements by identity, and strings and boxes by value.
Difference differ_as_values(World& world, const Run& run, const Value& was, const Value& now);

/// Compares the outcomes, the results, the arguments, the callbacks and the printed text of a call. A result that only later calls
/// can compare gets its twin in the run.
Difference differ_at_end(World& world, const Constants& constants, Run& run, const Held& held);

}  // namespace heapsum::closure
