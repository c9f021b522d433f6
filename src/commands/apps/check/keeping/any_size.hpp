// SPDX-License-Identifier: Apache-2.0
// Chooses the proof for every size: by positions for loops over lists and arrays, and by folding for recursions over trees.
#pragma once

#include <heapsum/prover/any_size.hpp>
#include <heapsum/task/task.hpp>

#include "attempt/checked_method.hpp"
#include "bounds/proof_work.hpp"

namespace heapsum::check {

enum class KeptBy : std::uint8_t { proof, effects };

/// Sets `any_size` and `by_size`, unless no such proof applies.
void prove_for_every_size(const task::Task& task, const verdict::Table& searched, KeptBy kept,
                          BeyondBounds& into);

/// The throw is never reached on an input that the program assumes, whatever its size.
bool is_never_reached(const task::Task& task, const syntax::Roles& roles, syntax::ExprId at);

report::TrustedFact bound_on_sizes();

ProofWork work_of_positions(const task::Task& task);
/// Returns a task without refusals. The roles and the source must outlive it.
prover::SizeTask size_task(const task::Task& of, const syntax::Roles& roles,
                           const report::FrontEnd& source);

}  // namespace heapsum::check
