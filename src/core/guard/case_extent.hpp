// SPDX-License-Identifier: Apache-2.0
// The extent of a branch of an if-then-else under its condition. A counter that merged states keep within limits, as in
// `x < 3 ? x + 1 : 3`, would otherwise gain one value with each join.
#pragma once

#include <heapsum/guard/formula.hpp>

namespace heapsum::guard {

/// Returns the extent of `value` on the inputs that satisfy `condition`. It uses only a comparison of the value, or of one of
/// its operands, with a literal.
Extent extent_under(const Terms& terms, Formula condition, NumberTerm value);

}  // namespace heapsum::guard
