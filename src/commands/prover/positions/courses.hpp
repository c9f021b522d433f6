// SPDX-License-Identifier: Apache-2.0
// Guesses the nodes that a cursor visits, in terms of a walk of the input. No guess is trusted.
#pragma once

#include <functional>
#include <vector>

#include "context.hpp"

namespace heapsum::prover {

struct Course {
  std::function<Term(Term steps)> node_after;
  std::vector<Term> mentions{};  // the terms at which it ends or turns
  Term steps = kNoTerm;          // after which it has ended
};

/// Returns ways to make a guess, the likeliest first. The last may add a walk.
std::vector<std::function<Course()>> courses_of(Positions& p, const Logs& heap, const Link& link,
                                                Value first);

}  // namespace heapsum::prover
