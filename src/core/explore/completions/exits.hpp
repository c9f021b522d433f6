// SPDX-License-Identifier: Apache-2.0
// The states in which an invariant may go on behind a pass that is unfinished (passes.hpp).
//
// The rest of the pass may change the light collections, so these states get stale copies of them. A private set only grows, so
// its copy is right about the elements that it has. About any other element, both answers are tried. With a visited set, "it was
// there" makes the invariant false at once, and the state goes on with the other answer.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include <heapsum/semantics/machine.hpp>

#include "completions/passes.hpp"

namespace heapsum::explore {

/// Returns true if the state has ended because the invariant is false.
bool fails_assumption(const syntax::Program& program, const semantics::Config& c);

/// Returns the condition on which the next step branches, unless it is a constant.
std::optional<guard::Formula> open_condition(const semantics::Config& c);

/// Returns a state for each exit of a pass that c is in. The objects that c has allocated stay as they are.
std::vector<semantics::Config> exits_of(const syntax::Program& program, const Pass& pass,
                                        semantics::Config c);

/// Returns one of the states, if all others make the invariant false at once.
std::optional<semantics::Config> only_survivor(semantics::Machine& machine,
                                               std::vector<semantics::Config> states);

/// Returns true if the state has ended at a call on a stale collection.
bool is_stuck_at_stale(const syntax::Program& program, const semantics::Config& c);

/// Lets such a state go on, if only one result of the call can satisfy the invariant. Returns whether it does.
bool resume_at_stale(semantics::Machine& machine, semantics::Config& c);

}  // namespace heapsum::explore
