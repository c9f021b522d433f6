// SPDX-License-Identifier: Apache-2.0
// The facts about numbers that a state keeps: which of <, = and > each pair admits.
#pragma once

#include <set>
#include <vector>

#include "run.hpp"

namespace heapsum::closure {

/// Only an invariant asks whether each key is in its bucket, or a size within its capacity. Without one, such facts would cost
/// queries and seldom decide anything.
bool keeps_finer_facts(const Surface& surface);

/// Returns the literal if the path leaves a new integer only one value, and otherwise the term.
NumberTerm settled(World& world, const Run& run, NumberTerm n);

/// Returns relations that the path implies. It spends no query on the conjuncts that the state keeps as they are.
Relations order_of(World& world, const Run& run, const std::vector<NumberTerm>& numbers,
                   const std::set<Formula>& kept);

/// Adds a fact that the path admits.
void assume(World& world, Run& run, Formula fact);
/// Keeps the counters far from an overflow.
void bound_counters(World& world, Run& run);
/// Adds the order to the path.
void assume_order(World& world, Run& run, const std::vector<NumberTerm>& numbers,
                  const Relations& order);

/// The term has a counter among its operands, at any depth.
bool depends_on_counter(const guard::Terms& terms, const Run& run, NumberTerm n);
/// The term is a small literal, or a few steps away from a counter.
bool is_count(const guard::Terms& terms, const Run& run, NumberTerm n);

}  // namespace heapsum::closure
