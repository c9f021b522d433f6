// SPDX-License-Identifier: Apache-2.0
#include "table/constraints.hpp"

namespace heapsum::solver::table {

constexpr unsigned kEffortOfConstraint = 20;

ConstraintId Constraints::with(ConstraintId before, guard::Formula literal) {
  const bool is_arithmetic = arithmetic_.needed(literal) == Reasoning::arithmetic;
  nodes_.push_back({before, literal, nodes_[before].arithmetic + (is_arithmetic ? 1U : 0U)});
  return static_cast<ConstraintId>(nodes_.size() - 1);
}

std::optional<bool> Constraints::value(ConstraintId id, guard::Formula literal) const {
  if (literal.is_constant()) return literal.is_true();
  for (; id != 0; id = nodes_[id].before)
    if (nodes_[id].literal.node() == literal.node()) return nodes_[id].literal == literal;
  return std::nullopt;
}

guard::Answer Constraints::solve(ConstraintId id) {
  for (ConstraintId at = id; !nodes_[at].answer; at = nodes_[at].before) unsolved_.push_back(at);
  for (; !unsolved_.empty(); unsolved_.pop_back()) {
    Node& node = nodes_[unsolved_.back()];
    node.answer = solve_last(node);
  }
  return *nodes_[id].answer;
}

guard::Answer Constraints::solve_last(Node& node) {
  const Node& before = nodes_[node.before];
  if (!before.path) return *before.answer;
  if (arithmetic_.needed(node.literal) == Reasoning::arithmetic) ++arithmetic_queries_;
  if (!solver_) {
    limits_.effort = kEffortOfConstraint;
    solver_ = make_chain(terms_, {.limits = limits_});
  }
  const guard::Verdict verdict = solver_->ask(*before.path, node.literal);
  if (verdict.answer == guard::Answer::sat)
    node.path = before.path->with(node.literal, verdict.model);
  return verdict.answer;
}

bool Constraints::needs_arithmetic(ConstraintId id) {
  for (; !nodes_[id].answer; id = nodes_[id].before)
    if (arithmetic_.needed(nodes_[id].literal) == Reasoning::arithmetic) return true;
  return false;
}

bool Constraints::is_refuted(ConstraintId id) {
  constexpr std::uint32_t kFewLiterals = 6;
  return nodes_[id].arithmetic <= kFewLiterals && solve(id) == guard::Answer::unsat;
}

std::uint64_t Constraints::work() const {
  constexpr std::uint64_t kOfQuery = 10, kOfParts = 200, kOfZ3 = 6000,
                          kOfUnknown = std::uint64_t{1000} * kEffortOfConstraint;
  if (!solver_) return 0;
  const Stats& s = solver_->stats();
  return s.counted_work + kOfQuery * s.queries + kOfParts * s.parts +
         kOfZ3 * (s.z3 + s.of_parts.z3) + kOfUnknown * s.unknown;
}

const guard::Model* Constraints::model(ConstraintId id) const {
  return nodes_[id].path ? nodes_[id].path->model().get() : nullptr;
}

}  // namespace heapsum::solver::table
