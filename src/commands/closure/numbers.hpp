// SPDX-License-Identifier: Apache-2.0
// The facts about numbers that a state keeps: which of <, = and > each pair admits.
#pragma once

#include <set>
#include <vector>

#include "run.hpp"

namespace heapsum::closure {

/// Returns the literal if the path leaves a new integer only one value, and otherwise the term.
NumberTerm settled(World& world, const Run& run, NumberTerm n);

/// Returns relations that the path implies.
Relations order_of(World& world, const Run& run, const std::vector<NumberTerm>& numbers);

/// Adds a fact that the path admits.
void assume(World& world, Run& run, Formula fact);
/// Adds the order to the path, and keeps its counters far from an overflow.
void assume_order(World& world, Run& run, const std::vector<NumberTerm>& numbers,
                  const Relations& order);

/// The term has a counter among its operands, at any depth.
bool depends_on_counter(const guard::Terms& terms, const Run& run, NumberTerm n);
/// The term is a small literal, or a few steps away from a counter.
bool is_count(const guard::Terms& terms, const Run& run, NumberTerm n);

}  // namespace heapsum::closure
