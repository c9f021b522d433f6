// SPDX-License-Identifier: Apache-2.0
// The comparisons of a case table's rows. In one row a number has no cases, so a row's constraint is what lazy initialization
// has on its path. Constraints are formulas of a table of their own, share their prefixes, and are solved only on demand.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include <heapsum/solver/chain.hpp>

#include "sat/arithmetic.hpp"
#include "table/rows.hpp"

namespace heapsum::solver::table {

class Constraints {
 public:
  explicit Constraints(const Limits& limits) : limits_(limits), arithmetic_(terms_) {}

  guard::Terms& terms() { return terms_; }
  ConstraintId with(ConstraintId before, guard::Formula literal);
  /// The value of a literal that is constant, or that the constraint has with either sign.
  [[nodiscard]] std::optional<bool> value(ConstraintId id, guard::Formula literal) const;
  [[nodiscard]] guard::Formula last_literal(ConstraintId id) const { return nodes_[id].literal; }

  /// With little effort.
  guard::Answer solve(ConstraintId id);
  /// A literal that is not solved yet goes beyond differences.
  bool needs_arithmetic(ConstraintId id);
  /// Looks only at a constraint with little arithmetic.
  bool is_refuted(ConstraintId id);
  /// Null unless `solve` has returned `sat`.
  [[nodiscard]] const guard::Model* model(ConstraintId id) const;
  [[nodiscard]] std::uint64_t arithmetic_queries() const { return arithmetic_queries_; }
  /// In the units of Stats::counted_work.
  [[nodiscard]] std::uint64_t work() const;

  [[nodiscard]] std::size_t size() const { return nodes_.size(); }
  void undo(std::size_t size) { nodes_.resize(size); }

 private:
  struct Node {
    ConstraintId before = 0;
    guard::Formula literal{};
    std::uint32_t arithmetic = 0;  // literals that go beyond differences
    std::optional<guard::Answer> answer{};
    std::optional<guard::Path> path{};  // if sat
  };
  guard::Answer solve_last(Node& node);

  Limits limits_;
  guard::Terms terms_;
  Arithmetic arithmetic_;
  std::unique_ptr<Solver> solver_;
  std::vector<Node> nodes_{Node{.answer = guard::Answer::sat, .path = guard::Path()}};
  std::vector<ConstraintId> unsolved_;
  std::uint64_t arithmetic_queries_ = 0;
};

}  // namespace heapsum::solver::table
