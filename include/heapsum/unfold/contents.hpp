// SPDX-License-Identifier: Apache-2.0
// Proves that a method of a tree is an operation of a set, a map or a heap, for every size (docs/decisions/0037-contents.md).
//
// It keeps the promise of contents/question.hpp for trees of up to 2^kBitsOfNodes nodes. It needs no search, and no earlier proof.
#pragma once

#include <heapsum/contents/question.hpp>
#include <heapsum/unfold/any_size.hpp>

namespace heapsum::unfold {

/// Requires: the program keeps its invariants. The refusals of the task do not count, since each throw is a case of the statement.
contents::Answer prove_contents(const TreeTask& task, const contents::Question& question,
                                const Limits& limits, Costs& costs);

}  // namespace heapsum::unfold
