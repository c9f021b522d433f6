// SPDX-License-Identifier: Apache-2.0
// The variables and cells that a loop changes, and what one iteration makes of them. It only steers the guesses.
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "context.hpp"

namespace heapsum::prover {

/// A loop, as the evaluator offers it.
struct LoopUnderProof {
  const State& entry;
  std::span<const syntax::Type> types;  // of the variables, by slot
  /// Takes a state at the head to the head again, and leaves no trace.
  std::function<State(State)> trial;
  Time time;
};

/// A variable, or a cell that is the same in each iteration.
struct Place {
  std::optional<std::size_t> slot{};
  Cell cell{};
  Sort sort{};  // of a number or a boolean
  bool is_reference = false;
  Value first{};
  Kinds kinds{};           // in all iterations
  Term unknown = kNoTerm;  // stands for its value at the head
  Term next = kNoTerm;     // its value after the iteration, in terms of the unknowns

  Value in(const State& s, Memory& m) const {
    return slot ? s.variables[*slot] : m.heap.read(s.logs, cell);
  }
  void set(State& s, Term value, Memory& m) const;
  [[nodiscard]] bool is_at(const Cell& other) const {
    return !slot && cell.column == other.column && cell.object.term == other.object.term &&
           cell.index == other.index;
  }
};

std::vector<Place> changing_places(const LoopUnderProof& loop, Positions& p);

/// Returns the columns whose logs differ.
std::vector<ColumnId> changed_columns(const State& before, const State& after);

}  // namespace heapsum::prover
