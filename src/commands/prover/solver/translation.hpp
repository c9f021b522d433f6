// SPDX-License-Identifier: Apache-2.0
// Gives terms to Z3, with their facts, and asks it within the limits of the meter.
#pragma once

#include <cstdint>
#include <optional>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include <z3++.h>

#include <heapsum/solver/z3_context.hpp>

#include "formulas/meter.hpp"
#include "formulas/terms.hpp"

namespace heapsum::prover {

class Translation {
 public:
  /// Z3 does not count the work of loading a term.
  static constexpr std::uint64_t kWorkOfTerm = 10;

  Translation(const Terms& terms, Meter& meter) : t_(terms), meter_(meter) {}
  Translation(const Translation&) = delete;
  Translation& operator=(const Translation&) = delete;
  virtual ~Translation() = default;

  /// The earlier solver gets no more facts.
  auto new_solver() -> z3::solver;
  /// Adds what is known of the terms in the formulas, and of the terms in those facts.
  void add_facts(std::vector<Term> waiting, z3::solver& solver);
  bool has_model(z3::solver& solver, const z3::expr_vector& assumed);

  z3::context& context() { return context_ ? **context_ : *context_.emplace(); }
  z3::expr fresh_literal();
  z3::expr numeral(Wide n);
  z3::expr translated(Term root);
  virtual z3::expr built(const Node& node, const z3::expr_vector& of);

  /// The guesses that are known to hold or to be broken. The facts of a broken one are left out.
  std::unordered_map<Term, bool> settled{{kTrue, true}};

 protected:
  /// Adds what the sort of a symbol or an object says of it.
  virtual void add_range(const z3::expr& e, const Node& node, z3::solver& solver);

 private:
  const Terms& t_;
  Meter& meter_;
  std::optional<solver::Context> context_;
  std::unordered_map<Term, z3::expr> translations_;
  std::unordered_set<Term> loaded_;  // the current solver has their facts
  std::uint64_t spent_ = 0, literals_ = 0;
};

}  // namespace heapsum::prover
