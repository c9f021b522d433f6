// SPDX-License-Identifier: Apache-2.0
// Guesses invariants for a loop that has free parts, such as one that carries a value through a heap. None is trusted.
#pragma once

#include <functional>
#include <span>
#include <string>
#include <vector>

#include "closed_form.hpp"

namespace heapsum::prover {

/// A test that an assumed checker makes of some elements, in each iteration within a domain.
struct Clause {
  Term iteration, domain, test;
  std::vector<Term> elements;  // the reads of the input in the test
};

/// `went_on` is the path condition of that iteration.
std::vector<Clause> clauses_in(Term went_on, Term iteration, Positions& p);

struct LoopGuess {
  std::function<Term(const State&)> holds;
  Term variable = kNoTerm;  // if it is about all values of this
  std::string text{};       // for people; may be empty
};

/// `names` are those of the variables, by slot; a generated one is empty.
std::vector<LoopGuess> guesses_for(const LoopUnderProof& loop, const ClosedForm& form,
                                   std::span<const Clause> clauses,
                                   std::span<const std::string> names, Positions& p);

}  // namespace heapsum::prover
