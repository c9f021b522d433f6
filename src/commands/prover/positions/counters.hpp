// SPDX-License-Identifier: Apache-2.0
// The bound on the elements of an array is trusted of the fields that count them, and not of its length. So a method that doubles
// an array passes only if it does so when the array is full.
#pragma once

#include <heapsum/syntax/fields.hpp>

#include "context.hpp"

namespace heapsum::prover {

/// The object satisfies an assumed invariant in this state. Bounds each number of it that is within the length of one of its
/// arrays, unless it is tied to that length, is the only index into it, or the entry may change it by more than a constant.
void bound_counters(const State& s, Value object, syntax::ClassId of, Positions& p);

}  // namespace heapsum::prover
