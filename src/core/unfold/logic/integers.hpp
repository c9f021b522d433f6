// SPDX-License-Identifier: Apache-2.0
// The operations on 32-bit and 64-bit numbers as terms of integer arithmetic. Each is exact, with its wrap-around. An operation
// with a literal operand is mostly linear; the others are hard for Z3, and their queries may stay undecided.
#pragma once

#include <heapsum/guard/operations.hpp>

#include "logic/logic.hpp"

namespace heapsum::unfold {

/// Requires: a binary operation on integers. A division by zero has some value.
Expr applied(const Logic& logic, guard::NumberKind kind, guard::NumberType width,
             const std::pair<Expr, Expr>& operands);
Expr absolute(const Logic& logic, const Expr& a, guard::NumberType width);
/// Returns the low bits of the number, extended as the type says.
Expr narrowed(const Logic& logic, const Expr& a, guard::NumberType type);

/// Returns the exact value from which the term was wrapped, or else the term itself.
Expr unwrapped(const Expr& e);

}  // namespace heapsum::unfold
