// SPDX-License-Identifier: Apache-2.0
#include "table/constraints.hpp"

namespace heapsum::solver::table {

ConstraintId Constraints::with(ConstraintId before, guard::Formula literal) {
  nodes_.push_back({before, literal});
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
  if (arithmetic_.needed(node.literal) == Reasoning::arithmetic) return guard::Answer::unknown;
  if (!solver_) solver_ = make_chain(terms_, {.limits = limits_});
  const guard::Verdict verdict = solver_->ask(*before.path, node.literal);
  if (verdict.answer == guard::Answer::sat)
    node.path = before.path->with(node.literal, verdict.model);
  return verdict.answer;
}

const guard::Model* Constraints::model(ConstraintId id) const {
  return nodes_[id].path ? nodes_[id].path->model().get() : nullptr;
}

}  // namespace heapsum::solver::table
