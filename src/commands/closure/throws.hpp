// SPDX-License-Identifier: Apache-2.0
// Reads off a failing path what callers::refusal_of needs to know.
#pragma once

#include <heapsum/callers/refusals.hpp>

#include "frontier.hpp"

namespace heapsum::closure {

/// An element is a node, or a value or an object of the program in a collection or an array. The fields of the root are settings.
bool holds_element(World& world, const Run& run, Location root);

/// The run of the call began in `start`, and has thrown.
callers::Throw throw_of(World& world, const Start& start, const Run& run, const Move& call,
                        const report::Cause& cause, const Blame& blame);

/// The exception may be the third case of a refusal, whatever the method would have done with the result. The labels excuse it
/// only if that is returned as it is.
bool may_be_passed_on(callers::Throw seen, const report::Cause& cause);

}  // namespace heapsum::closure
