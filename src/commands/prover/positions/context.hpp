// SPDX-License-Identifier: Apache-2.0
// What the rules of the proof by positions share.
#pragma once

#include <functional>
#include <vector>

#include "formulas/numbers.hpp"
#include "walks.hpp"

namespace heapsum::prover {

class Positions {
 public:
  Positions(Memory& memory, const Numbers& of_numbers, Meter& meter);
  Positions(const Positions&) = delete;
  Positions& operator=(const Positions&) = delete;

  /// Returns the number of the range that is congruent to this one. A query learns its value outside the range only on demand.
  Term lazily_wrapped(Term number, Range range);
  /// Returns a new symbol that equals the term, so that a read does not take the term apart.
  Term named(Term term);

  /// Returns the same for a function from numbers to references.
  std::function<Term(Term)> defined(std::function<Term(Term)> meaning);

  /// Guesses the values of `variable` for which `term` equals `value`.
  std::vector<Term> solutions(Term term, Term variable, Term value);

  /// Returns the rule that `formula` holds wherever `variable` is within its interval and `guard` holds of it. Each position and
  /// each element that the formula reads triggers it.
  Rule rule_of(Term variable, Term formula, std::function<Term(Term)> guard);

  Memory& m;
  Terms& t = m.t;
  const Numbers& numbers;
  Instances solver;
  Walks walks;

 private:
  [[nodiscard]] bool is_remainder(const Node& node) const;
  std::vector<Term> solutions_of_sum(const Node& sum, Term variable, Term value);
  std::vector<Term> solutions_of_call(const Node& call, Term variable, Term value);

  /// Returns the meaning of an application of a defined function, or else the term itself.
  Term expanded(Term term);

  std::map<Symbol, std::function<Term(Term)>> meanings_;
  std::map<Wide, Symbol> wraps_;  // by the highest number of the range
};

/// It is a multiple of the size of a type, by which a number wraps around.
inline bool is_wrap(Wide constant) {
  return constant > INT32_MAX + Wide{1} || constant < INT32_MIN;
}

}  // namespace heapsum::prover
