// SPDX-License-Identifier: Apache-2.0
// Linear constraints that hold in a model, and the elimination of their variables.
//
// Promise: a variable is eliminated by substituting a term for it. So the remaining constraints imply that it has a value which
// satisfies the former ones, whichever term is chosen. The model only guides that choice.
#pragma once

#include <map>

#include "logic/logic.hpp"

namespace heapsum::unfold {

/// Wide enough for sums of 64-bit numbers with small factors.
__extension__ using Wide = __int128;

/// Thrown where a lemma would need numbers or terms beyond those that are supported.
struct NoLemma {};

Wide wide_of(const Expr& numeral);

struct Sum {
  std::map<std::size_t, Wide> factors{};  // by variable; none is 0
  Wide constant = 0;

  /// Returns this plus a multiple of the other.
  [[nodiscard]] Sum plus(const Sum& other, Wide factor) const;
};

class Constraints {
 public:
  /// Returns the variable of a term. A hidden one is to be eliminated.
  enum class Role : std::uint8_t { kept, hidden };
  Sum variable(const Expr& term, Wide value, Role role);
  [[nodiscard]] Wide value_of(const Sum& sum) const;

  /// Requires: it holds in the model.
  void add_at_most_zero(const Sum& sum) { sums_.push_back(sum); }
  void add_zero(const Sum& sum);

  /// Returns formulas without the hidden variables, which hold in the model.
  Exprs projected(Logic& logic) &&;

 private:
  struct Unknown {
    Expr term;
    Wide value;
    Role role;
  };

  void eliminate(std::size_t variable);
  /// Keeps the strongest of the constraints that differ only in their constant.
  void tidy();
  [[nodiscard]] Expr formula_of(Logic& logic, const Sum& sum) const;

  std::vector<Unknown> unknowns_;
  ExprMap<std::size_t> by_term_;
  std::vector<Sum> sums_;
};

}  // namespace heapsum::unfold
