// SPDX-License-Identifier: Apache-2.0
// The condition of an ended path in its simplest form. The program's own tests read best while their operands have names. Where
// a write through an alias has taken those away, the condition gives the facts that hold in all inputs, and then the cases.
#pragma once

#include "conditions.hpp"

namespace heapsum::report {

LeastConditions simplest_conditions(const Naming& naming, const semantics::Config& ended,
                                    std::span<const semantics::Event> events);

}  // namespace heapsum::report
