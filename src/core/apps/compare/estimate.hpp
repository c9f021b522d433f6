// SPDX-License-Identifier: Apache-2.0
// Estimates the complete paths of a policy without enumerating them: Knuth's estimator for the size of a search tree, with a
// population of states. The seed is fixed, so only a timeout makes the result vary.
#pragma once

#include <heapsum/apps/compare/compare.hpp>

namespace heapsum::compare {

/// Runs in a process of its own, with the time and memory of a row. At least `known` paths exist.
report::PathEstimate estimated(const programs::Target& target, task::Settings how,
                               std::uint64_t known);

}  // namespace heapsum::compare
