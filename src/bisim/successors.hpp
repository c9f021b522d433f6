// SPDX-License-Identifier: Apache-2.0
// Tests on the successor of a state, by which the walk pairs the successors of two machines.
#pragma once

#include <cstddef>
#include <vector>

#include <heapsum/semantics/config.hpp>

namespace heapsum::bisim {

/// Returns the decisions after the first `seen` events of the history.
std::vector<semantics::Event> decisions_since(const semantics::Config& c, std::size_t seen);
bool same_decisions(const std::vector<semantics::Event>& a, const std::vector<semantics::Event>& b);
/// True if no input within the bounds reaches the state.
bool stands_for_nothing(const semantics::Config& c);
bool is_cut_in_loop(const semantics::Config& c);

}  // namespace heapsum::bisim
