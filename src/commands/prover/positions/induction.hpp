// SPDX-License-Identifier: Apache-2.0
// The trusted check of a closed form: the state that an iteration leaves is the one that was guessed.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <vector>

#include "context.hpp"

namespace heapsum::prover {

/// A guessed state. A free variable or cell has a symbol of its own in each iteration, so nothing is claimed of its value.
struct GuessedState {
  State state;
  std::set<std::size_t> free_slots{};
  std::function<Term(const Cell&)> is_free{};
  std::map<ColumnId, Kinds>
      written{};  // the kinds that it admits for the values that the loop writes
};

struct Differences {
  Term any = kFalse;
  std::map<ColumnId, Term> of_columns{};
};

/// Returns the condition under which the states differ in some variable, or in some cell of some column.
Differences differences(const State& real, const GuessedState& guessed, Memory& m);

/// The guess admits the kinds of all variables of `back`, and of all values that were written since `head`.
bool admits_kinds(const State& head, const State& back, const GuessedState& guessed, Memory& m);

/// The state at the head depends on an object or a symbol that the iteration has made after this time.
bool carries_new_symbol(const State& head, const State& back, Time begin, Memory& m);

}  // namespace heapsum::prover
