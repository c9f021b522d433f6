// SPDX-License-Identifier: Apache-2.0
// The frame of a loop: the variables, and the cells of which objects, that an iteration may change.
//
// The body is evaluated from a state in which the frame is forgotten. If it then changes nothing outside the frame, that state
// stands for the head of each iteration, and the last evaluation is an arbitrary iteration.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "solver/houdini.hpp"
#include "state/memory.hpp"

namespace heapsum::prover {

struct Frame {
  Time time = 0;
  std::map<std::size_t, Kinds> variables{};  // by slot
  std::map<ColumnId, std::vector<Region>> columns{};
  Kinds born{};
  /// The frame of a recursive call has the time of the outermost one. Only older terms are the same in all activations.
  std::optional<Time> outermost{};
  std::span<const std::string> names{};  // of the variables, by slot
};

/// One evaluation of a loop's body.
struct Iteration {
  const State& entry;
  const State& start;
  const State& back;  // at the head again; may be dead
  Effects::Mark since;
};

/// Adds what the iteration has changed. Returns false if that was in the frame already.
bool grow(Frame& frame, const Iteration& iteration, Memory& m);

void renew_guesses(Frame& frame, Memory& m);

/// Forgets the frame, and gives its regions new guesses. These hold only where `is_invariant` does, which `s` then assumes.
void forget(Frame& frame, State& s, Term is_invariant, const std::vector<syntax::Type>& variables,
            Memory& m);

/// Returns the guesses of the regions, and more about variables and single fields, each with its check. It leaves `nest` unset.
std::vector<Candidate> candidates_of(const Frame& frame, const Iteration& iteration,
                                     Term is_invariant, const std::vector<syntax::Type>& variables,
                                     Memory& m);
/// Returns only the guesses of the regions.
std::vector<Candidate> candidates_of_regions(const Frame& frame, const Iteration& iteration,
                                             Memory& m);

}  // namespace heapsum::prover
