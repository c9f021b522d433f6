// SPDX-License-Identifier: Apache-2.0
// A state of a lazy policy that knows less of its input, and what tells it from other such states.
#pragma once

#include <cstdint>
#include <vector>

#include <heapsum/semantics/machine.hpp>

namespace heapsum::explore {

/// What a state knew of its input at some time. Its lists only grow.
struct Mark {
  semantics::Inputs inputs;
  std::size_t objects;
  std::uint32_t conjuncts;
};
Mark mark_of(const semantics::Config& c);

/// All that the steps of a state depend on, with objects numbered as they are met. Of states that come from one marked state, those with
/// equal likenesses have the same outcomes, where k is unbounded.
using Likeness = std::vector<std::uint64_t>;

/// Since the mark c has found no array, whose length the path must bound, and it has made no call by contract.
bool can_forget(const syntax::Program& program, const semantics::Config& c, const Mark& mark);

/// Forgets what c has learnt of its input since the mark: fields that it has not changed are unread again, conjuncts are gone, and so
/// are objects that nothing leads to and nothing was written to. `input`: the heap of c at the entry (Machine::start_again).
Likeness forget(const semantics::Machine& machine, semantics::Config& c,
                const semantics::Heap& input, const Mark& mark);

}  // namespace heapsum::explore
