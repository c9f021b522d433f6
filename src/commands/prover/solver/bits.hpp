// SPDX-License-Identifier: Apache-2.0
// A second try at a condition that the integers leave possible: the search's solver gets it with exact products, bits and floats.
//
// Each other function application is a value of its own, and so is a comparison of over 64 bits. Both only add models.
#pragma once

#include "formulas/numbers.hpp"
#include "houdini.hpp"

namespace heapsum::prover {

/// Returns false at once if the formula is large, or has no operation that `numbers` left uninterpreted.
bool is_refuted_on_bits(Term condition, const Numbers& numbers, const Houdini& invariants,
                        Meter& meter);

}  // namespace heapsum::prover
