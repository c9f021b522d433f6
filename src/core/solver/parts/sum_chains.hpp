// SPDX-License-Identifier: Apache-2.0
// Long chains of sums, such as a running total with its tests. Guessing gives up on them, and as bit vectors they take seconds.
#pragma once

#include <vector>

#include <heapsum/guard/model.hpp>

#include "question.hpp"

namespace heapsum::solver {

/// Returns the number of sums of two symbolic integers, if they are many and make up much of the query; otherwise 0.
std::size_t length_of_chain(const guard::Terms& terms, const Question& q);

/// Returns models that differ from `base` in one unknown of the comparison, and bring its sides to a distance of at most 1. The
/// newest link of a chain has an unknown that no other test mentions, so one of them is mostly a model of all tests.
std::vector<guard::ModelPtr> balanced(guard::Evaluator& evaluator,
                                      const guard::FormulaNode& comparison,
                                      std::span<const Unknown> unknowns,
                                      const guard::ModelPtr& base);

}  // namespace heapsum::solver
