// SPDX-License-Identifier: Apache-2.0
// Runs the class initializers of a program once, on the concrete machine.
#pragma once

#include <heapsum/syntax/roles.hpp>

namespace heapsum::task {

/// Adds the initializers that cannot fail, the constants and enums that they leave, and the sentinel of the invariants.
void add_initial_state(const syntax::Program& program, syntax::Roles& roles);

}  // namespace heapsum::task
