// SPDX-License-Identifier: Apache-2.0
// Translates formulas over integers to one growing circuit. A term gets only as many bits as its range needs.
#pragma once

#include <span>
#include <unordered_map>

#include <heapsum/guard/walk.hpp>

#include "bits/circuit.hpp"
#include "linear_form.hpp"
#include "question.hpp"

namespace heapsum::solver::bits {

/// Floats, symbolic distances, and products and quotients of two symbolic terms are left to Z3.
bool has_circuit(const guard::Terms& terms, guard::NodeRef n);

class Blaster {
 public:
  explicit Blaster(const guard::Terms& terms) : terms_(terms) {}

  /// The node must have a circuit, and its children must have been added.
  void add(guard::NodeRef n);
  [[nodiscard]] int literal(guard::Formula f) const;
  /// Returns the free bits of an unknown. Any number beyond the last value of a choice picks that value.
  const Word& word(Unknown u);
  [[nodiscard]] std::size_t nodes() const { return formulas_.size() + numbers_.size(); }
  Circuit& circuit() { return circuit_; }

 private:
  [[nodiscard]] Word word(guard::NumberTerm t) const;
  int of(const guard::FormulaNode& n);
  Word of(const guard::NumberNode& n, std::size_t width);
  int equation(guard::NumberTerm a, guard::NumberTerm b);
  Word sum(std::span<const LinearForm::Summand> summands, std::int64_t constant, std::size_t width);
  Word bitwise(const Word& a, const Word& b, int (Circuit::*gate)(int, int));

  const guard::Terms& terms_;
  Circuit circuit_;
  std::unordered_map<std::uint32_t, int> formulas_{{0, kOne}};
  std::unordered_map<std::uint32_t, Word> numbers_, unknowns_;
};

}  // namespace heapsum::solver::bits
