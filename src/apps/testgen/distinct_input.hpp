// SPDX-License-Identifier: Apache-2.0
// The input of a path on which a wrong write shows best. The simplest input has as many nulls, aliases and zeros as the path
// allows, so a swap or a reversal may leave it as it is.
#pragma once

#include <optional>

#include <heapsum/apps/testgen/test.hpp>
#include <heapsum/task/desk.hpp>

namespace heapsum::testgen {

/// Returns an input of the path whose objects and integers are distinct where the path and the bounds allow it. Objects of the
/// JDK stay simple. Returns nothing if the simplest input has to do.
std::optional<semantics::InputHeap> distinct_input(const task::Task& task, task::Desk& desk,
                                                   semantics::Config path);

/// The simplest input of a path shares objects that the distinct one does not, and the path writes to the input.
bool deserves_aliased_test(const syntax::Program& program, const semantics::InputHeap& simplest,
                           const Test& distinct);

}  // namespace heapsum::testgen
