// SPDX-License-Identifier: Apache-2.0
// Java's operations on ints, of values of which bounds are known. Each adds its result to the values; what may overflow is any int.
#pragma once

#include <heapsum/classfile/instruction.hpp>

#include "values.hpp"

namespace heapsum::assumptions::held {

/// iadd to ixor. A divisor is not 0.
Id computed(Values& v, Id a, classfile::Opcode op, Id b);
/// a + b, where it is known not to overflow.
Id exact_sum(Values& v, Id a, Id b);
/// So many of the lowest bits of a + b are 0.
unsigned zeros_of_sum(const Values& v, Id a, Id b);
Id minimum(Values& v, Id a, Id b);
Id maximum(Values& v, Id a, Id b);
/// The value if it fits, else any of the range.
Id narrowed(Values& v, Id a, Range to);

/// In the order of ifeq to ifle.
enum class Comparison : std::uint8_t { equal, unequal, less, not_less, greater, not_greater };
Comparison opposite(Comparison c);
void assume(Values& v, Id a, Comparison c, Id b);

}  // namespace heapsum::assumptions::held
