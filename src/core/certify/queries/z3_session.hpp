// SPDX-License-Identifier: Apache-2.0
// An incremental Z3 solver that follows the paths.
#pragma once

#include <heapsum/base/budget.hpp>
#include <heapsum/solver/watch.hpp>
#include <heapsum/solver/z3_context.hpp>

#include "queries/assertion_stack.hpp"

namespace heapsum::certify {

/// exact: bit vectors and floats. ordered: integers with their order, on which every other operation is uninterpreted. Each exact
/// model gives an ordered one, so `unsat` carries over. Z3 refutes a cycle of comparisons far faster without bit vectors.
/// linear: the same, with the ranges of the types and the operations of linear_integers.hpp. It is for long sums.
enum class Numbers : std::uint8_t { ordered, linear, exact };
/// opaque: each formula of Vocabulary::depths is a boolean of its own, so only `unsat` carries over. Few claims depend on them.
enum class Depths : std::uint8_t { opaque, exact };

/// After the answer `unknown` or an exception, the session must not be used again.
class Z3Session final : AssertionStack {
 public:
  Z3Session(Vocabulary& vocabulary, Numbers numbers, Depths depths, const Budget& budget,
            std::uint64_t work_of_query);

  guard::Answer check(std::span<const Term> formulas);
  /// Returns the input of the last answer `sat`. The numbers must be exact.
  semantics::InputHeap input();
  /// Returns the work since the last call.
  std::uint64_t take_work();

 private:
  void push() override { solver_.push(); }
  void pop(std::size_t scopes) override { solver_.pop(static_cast<unsigned>(scopes)); }
  void define(Term t) override;
  void add(Term formula) override { solver_.add(translated_.at(formula)); }
  [[nodiscard]] bool is_opaque(Term t) const override {
    return depths_ == Depths::opaque && words().depths.contains(t);
  }

  void translate(Term t);
  z3::sort sort_of(const Node& n);
  z3::expr class_named(const std::string& name);
  z3::expr applied(const Node& n, const z3::expr_vector& x);
  z3::expr as_ordered(const Node& n, const z3::expr_vector& x);
  z3::expr as_exported(const Node& n, const z3::expr_vector& x);
  std::int64_t value_in(const z3::model& model, Term t);

  Numbers numbers_;
  Depths depths_;
  solver::Context owner_;
  z3::context& context_ = *owner_;
  z3::solver solver_;
  z3::sort references_, classes_;
  std::unordered_map<Term, z3::expr> translated_;
  std::map<std::string, z3::expr> parsed_;
  std::uint64_t steps_ = 0;
  solver::Watch watch_;
};

}  // namespace heapsum::certify
