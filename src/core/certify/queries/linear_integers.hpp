// SPDX-License-Identifier: Apache-2.0
// Machine integers as mathematical ones, with explicit wrap-around. The solver has an encoding for the same purpose, and this one
// must share no code with it, since a shared fault would pass.
#pragma once

#include <span>

#include <heapsum/solver/z3_context.hpp>

#include "term_table.hpp"

namespace heapsum::certify {

/// An addition or subtraction of integers.
bool is_sum(const Node& n);

/// Returns a formula that holds if `value` and `operands` are the signed values of the integer term and of its operands. It is exact
/// for sums, conversions between integers, products with a literal, and quotients and remainders by a positive literal. Of any
/// other term it says only that it fits its width.
z3::expr linear_meaning(const TermTable& terms, Term t, const z3::expr& value,
                        std::span<const z3::expr> operands);

}  // namespace heapsum::certify
