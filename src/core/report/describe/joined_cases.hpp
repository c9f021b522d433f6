// SPDX-License-Identifier: Apache-2.0
// Simplifies a disjunction of conjunctions, for conditions and guards alike. A case loses each literal without which it still
// implies the disjunction, and then replaces the cases that it contains. This is the step "expand" of Espresso.
#pragma once

#include <functional>
#include <vector>

#include <heapsum/solver/cases.hpp>

namespace heapsum::report {

/// Returns the values that a choice can have in an input with these picks.
using PossibleValues = std::function<std::vector<std::uint32_t>(
    guard::ChoiceId, const std::vector<solver::PickLiteral>&)>;

/// True if no input has both the picks and the literal.
bool excludes(const std::vector<solver::PickLiteral>& picks, const solver::PickLiteral& literal);

/// The result is equivalent to the cases. Tests count as independent booleans.
std::vector<solver::PathCase> joined_cases(const std::vector<solver::PathCase>& cases,
                                           const PossibleValues& possible);

}  // namespace heapsum::report
