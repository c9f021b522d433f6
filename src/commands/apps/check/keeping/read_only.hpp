// SPDX-License-Identifier: Apache-2.0
// A method keeps the invariants if it writes nothing that they read, and neither makes nor returns an object that has one.
#pragma once

#include <optional>

#include <heapsum/programs/target.hpp>
#include <heapsum/verdict/evidence.hpp>

namespace heapsum::check {

bool leaves_invariants_alone(const programs::Target& target);

/// The method of `--keeps` has a loop or a recursion.
bool repeats(const programs::Target& target);

/// Returns the proof of such a method, which leaves all its own failures open.
verdict::Proved proof_by_effects(const syntax::Program& program);

}  // namespace heapsum::check
