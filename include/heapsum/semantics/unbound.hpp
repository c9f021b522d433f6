// SPDX-License-Identifier: Apache-2.0
// The lazy policies have an initial state for each aliasing pattern of the parameters, which may be more than fit into memory.
// An unbound state stands for all of them: each of its steps binds one parameter, and forks as that parameter does.
#pragma once

#include <vector>

#include <heapsum/semantics/machine.hpp>

namespace heapsum::semantics {

/// Returns Machine::start(), or one unbound state if there may be very many. A depth-first search meets the same paths in the same order.
std::vector<Config> start_on_demand(Machine& machine);

/// An unbound state is jumping to the entry, with no frame to leave. Its roots are those bound so far, so it can only be stepped.
inline bool is_unbound(const Config& c) {
  return std::holds_alternative<Jump>(c.control) && c.kont.empty();
}

}  // namespace heapsum::semantics
