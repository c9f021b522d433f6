// SPDX-License-Identifier: Apache-2.0
// The input of a path on which a wrong write shows best. The simplest input has as many nulls, aliases and zeros as the path
// allows, so a swap or a reversal may leave it as it is.
#pragma once

#include <optional>

#include <heapsum/apps/testgen/test.hpp>
#include <heapsum/task/desk.hpp>

namespace heapsum::testgen {

enum class Distinct : std::uint8_t { integers, objects_and_integers };

/// Returns an input of the path in which the wanted values are distinct where the path and the bounds allow it. Objects of the
/// JDK stay simple. Returns nothing if the simplest input has to do.
std::optional<semantics::InputHeap> distinct_input(const task::Task& task, task::Desk& desk,
                                                   semantics::Config path, Distinct wanted);

/// The aliased input shares objects that the distinct one does not, and that changes the final heap.
bool deserves_aliased_test(const syntax::Program& program, const Test& aliased,
                           const Test& distinct);

}  // namespace heapsum::testgen
