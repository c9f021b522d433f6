// SPDX-License-Identifier: Apache-2.0
// A product of two symbolic integers is uninterpreted. It is linear for each value of one factor, which decides the indices of a
// small matrix with far less work than a multiplier on bits.
#pragma once

#include "numbers.hpp"

namespace heapsum::prover {

/// Returns a valid formula that gives each such product in the condition for the small values of either factor.
/// It is kTrue if there are no products, or too many.
Term facts_of_small_factors(Term condition, const Numbers& numbers, Terms& terms);

}  // namespace heapsum::prover
