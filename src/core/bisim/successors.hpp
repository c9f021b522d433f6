// SPDX-License-Identifier: Apache-2.0
// The successors of a state, and the tests by which a walk pairs those of two machines.
#pragma once

#include <cstddef>
#include <vector>

#include <heapsum/bisim/check.hpp>

namespace heapsum::bisim {

std::vector<semantics::Config> successors(Side& side, semantics::Config c);
/// Replaces the unbound initial states by those that they stand for.
void bind_parameters(Side& side, const std::function<bool()>& may_go_on);

/// Returns the decisions after the first `seen` events of the history.
std::vector<semantics::Event> decisions_since(const semantics::Config& c, std::size_t seen);
bool same_decisions(const std::vector<semantics::Event>& a, const std::vector<semantics::Event>& b);
/// True if no input within the bounds reaches the state.
bool stands_for_nothing(const semantics::Config& c);

// A number may be a literal under one policy and a term under another, and two bounds apply only to terms. The states are then
// not compared further.

/// True if only one of the states goes on beyond --unwind.
bool part_at_unwind(const syntax::Program& program, const semantics::Config& left,
                    const semantics::Config& right);
/// True if the left state has allocated an array of a known length, where --max-array-length has cut the right one.
bool part_at_length(const syntax::Program& program, const semantics::Config& left,
                    const semantics::Config& right);

/// True if the order in which objects are discovered decides which inputs there are, even where no bound binds.
bool depends_on_discovery(const syntax::Program& program);

}  // namespace heapsum::bisim
