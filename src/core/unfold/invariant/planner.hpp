// SPDX-License-Identifier: Apache-2.0
// One attempt at a plan, for a given set of skipped methods.
#pragma once

#include <heapsum/unfold/plan.hpp>

namespace heapsum::unfold {

/// Thrown if the object that was taken for a sentinel is none.
struct NoSentinel {};

/// Chooses the root of each recursion, and checks that the invariant can be evaluated one level at a time. Throws a `Misfit`,
/// `Unskippable` or `NoSentinel`.
void complete_plan(const syntax::Program& program, Plan& plan);

/// Returns each place at which the evaluation of the invariant is refused.
std::vector<Misfit> obstacles_of(const syntax::Program& program, Plan plan);

}  // namespace heapsum::unfold
