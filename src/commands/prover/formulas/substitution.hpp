// SPDX-License-Identifier: Apache-2.0
// Replaces terms by others.
#pragma once

#include <unordered_map>
#include <utility>
#include <vector>

#include "terms.hpp"

namespace heapsum::prover {

/// A term was simplified by the intervals of its parts. So the result means the same only where `fits` holds, and it gets the
/// facts of the original under that condition.
class Substitution {
 public:
  using Pairs = std::vector<std::pair<Term, Term>>;

  Substitution(Terms& terms, const Pairs& pairs);

  Term operator()(Term t);
  /// Each replacement is within the interval of the term that it replaces.
  [[nodiscard]] Term fits() const { return fits_; }

 private:
  Term rebuilt(const Node& node, const std::array<Term, 3>& operands);

  Terms& t_;
  std::unordered_map<Term, Term> known_;
  Time oldest_ = INT32_MAX;
  Term fits_ = kTrue;
};

/// Returns the term and those inside it, without any that are older than the time.
std::vector<Term> subterms(const Terms& terms, Term whole, Time since = 0);
bool occurs_in(const Terms& terms, Term part, Term whole);
/// Returns the operands of nested conjunctions, in the order of their creation.
std::vector<Term> conjuncts_of(const Terms& terms, Term formula);

}  // namespace heapsum::prover
