// SPDX-License-Identifier: Apache-2.0
// The proof for trees of every size (unfold/any_size.hpp), as evidence about the searched program.
#pragma once

#include <optional>

#include <heapsum/task/task.hpp>
#include <heapsum/unfold/any_size.hpp>
#include <heapsum/verdict/table.hpp>

#include "attempt/request.hpp"

namespace heapsum::check {

report::TrustedFact bound_on_trees();
/// The costs must outlive them.
unfold::Limits limits_on_trees(const task::Task& task, const unfold::Costs& costs);

/// Returns the task with the refusals that have counterexamples, or nothing if some other failure has one.
std::optional<unfold::TreeTask> with_known_failures(const syntax::Program& program,
                                                    const verdict::Table& searched);
/// Returns the obligations that a proof of the task leaves to those counterexamples.
std::set<verdict::Obligation> refusals_of(const unfold::TreeTask& task);

/// The proof leaves only those throws open that have a counterexample, and a search that was stopped may not have come to them. So
/// this adds the refusals of the smallest inputs.
void add_first_refusals(const task::Task& task, const Java& java, Beyond beyond,
                        task::Reporter& reporter, CheckedMethod& checked);

/// Returns what remains of a proof whose depth is open.
verdict::Premise premise_of_depth(const task::BoundKinds& accepted);

/// Returns nothing if the method assumes no recursive invariant, or if the search has found a failure that is no throw.
std::optional<verdict::Proved> proof_on_trees(const task::Task& task,
                                              const verdict::Table& searched);

}  // namespace heapsum::check
