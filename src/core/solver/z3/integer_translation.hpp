// SPDX-License-Identifier: Apache-2.0
// Formulas in linear integer arithmetic. Each term is a constant with a definition: exact where the operation is linear but for
// its wrap-around, and otherwise some bounds. Comparisons of floats are free booleans.
//
// Promise: each model of the formulas as bit vectors satisfies the definitions.
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <unordered_map>
#include <vector>

#include <z3++.h>

#include <heapsum/guard/formula.hpp>

#include "question.hpp"

namespace heapsum::solver {

class IntegerTranslator {
 public:
  IntegerTranslator(const guard::Terms& terms, z3::context& context)
      : terms_(terms), context_(context), sort_(context.int_sort()) {}

  /// Translates the formulas, and returns the integer terms in them.
  std::vector<guard::NumberTerm> add(std::span<const guard::Formula> formulas);
  /// Of a formula or a term that was added.
  z3::expr formula(guard::Formula f);
  z3::expr number(guard::NumberTerm t);
  [[nodiscard]] const z3::expr& definition(guard::NumberTerm t) const {
    return definitions_.at(t.node());
  }
  /// The same, but a sum or difference does not wrap. This loses models, and needs no case split.
  z3::expr definition_without_overflow(guard::NumberTerm t);
  /// Returns the integer that stands for a boolean or choice in a formula that was added.
  [[nodiscard]] const z3::expr* integer_of(Unknown u) const {
    const auto found = others_.find(u);
    return found == others_.end() ? nullptr : &found->second;
  }

 private:
  using Term = guard::NumberTerm;
  enum class Role : std::uint8_t { term, quotient, field, choice, boolean };

  z3::expr constant(Role role, std::uint32_t index);
  z3::expr atom_or_conjunction(std::uint32_t index);
  z3::expr facts(Term t);
  z3::expr product(Term t);
  z3::expr division(Term t);
  z3::expr division_by(Term t, const z3::expr& literal);
  z3::expr shift(Term t);
  z3::expr conjunction_of_bits(Term t);
  z3::expr is_within(const z3::expr& value, guard::IntRange range);
  z3::expr size_of(guard::NumberType type);
  z3::expr wraps_once(Term t, const z3::expr& exact);
  z3::expr wraps(Term t, const z3::expr& exact, guard::NumberType type);
  z3::expr is_quotient(Term t, const z3::expr& dividend, const z3::expr& divisor);

  const guard::Terms& terms_;
  z3::context& context_;
  z3::sort sort_;
  std::unordered_map<std::uint32_t, z3::expr> formulas_, definitions_;  // by node
  std::map<Unknown, z3::expr> others_;                                  // booleans and choices
};

}  // namespace heapsum::solver
