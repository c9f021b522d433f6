// SPDX-License-Identifier: Apache-2.0
// A search or a proof runs the method in the state that the assumed checker leaves, but a caller need not run the checker.
#pragma once

#include <optional>

#include <heapsum/task/task.hpp>
#include <heapsum/verdict/evidence.hpp>

namespace heapsum::check {

/// Returns a premise that stays open if a checker writes something in the input that the method of `--keeps`, or the checker, reads.
/// A counter that decides nothing and a mark (marks.hpp) do not count for the checker.
std::optional<verdict::Premise> premise_of_writing_checker(const task::Task& task,
                                                           const task::BoundKinds& accepted);

}  // namespace heapsum::check
