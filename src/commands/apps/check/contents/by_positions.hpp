// SPDX-License-Identifier: Apache-2.0
// Asks the proof by positions what a method does to the sequence of a list or an array (prover/sequences.hpp).
#pragma once

#include <heapsum/contents/question.hpp>
#include <heapsum/task/task.hpp>

namespace heapsum::check {

/// It is a proof of its own, and needs no search.
contents::Answer contents_by_positions(const task::Task& task, const contents::Question& question);

}  // namespace heapsum::check
