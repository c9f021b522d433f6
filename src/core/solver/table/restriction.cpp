// SPDX-License-Identifier: Apache-2.0
#include "table/restriction.hpp"

#include <algorithm>

namespace heapsum::solver::table {
namespace {

using guard::ChoiceId;
using guard::Formula;
using guard::FormulaKind;

constexpr int kDepthOfPick = 2;

struct Pick {
  std::uint32_t age = 0, choice = 0, value = 0;
  auto operator<=>(const Pick&) const = default;
};

/// The newest pick among the conjuncts of f, down to the given depth.
std::optional<Pick> implied_pick(const guard::Terms& terms, Formula f, int depth) {
  if (f.is_constant() || f.negated()) return std::nullopt;
  const guard::FormulaNode n = terms.node(f);
  if (n.kind == FormulaKind::pick) return Pick{terms.newest(ChoiceId(n.a)), n.a, n.b};
  if (n.kind != FormulaKind::conjunction || depth == 0) return std::nullopt;
  return std::max(implied_pick(terms, n.left_child(), depth - 1),
                  implied_pick(terms, n.right_child(), depth - 1));
}

/// Splits f into the operand that has the pick and the other one.
std::pair<Formula, Formula> operands(const guard::Terms& terms, Formula f, const Pick& pick) {
  const guard::FormulaNode n = terms.node(f);
  if (n.kind != FormulaKind::conjunction) return {f, guard::yes()};
  if (implied_pick(terms, n.left_child(), kDepthOfPick - 1) == pick)
    return {n.left_child(), n.right_child()};
  return {n.right_child(), n.left_child()};
}

}  // namespace

std::optional<Restriction> restriction_of(const guard::Terms& terms, const Rows& rows,
                                          Truths& truths, Formula fact) {
  Restriction found{fact};
  std::optional<std::uint32_t> choice;
  std::vector<bool> is_restricted;
  for (std::vector<Formula> clauses{fact}; !clauses.empty();) {
    const Formula clause = clauses.back();
    clauses.pop_back();
    if (truths.evaluate(clause).holds_everywhere(rows)) continue;
    const guard::FormulaNode n = terms.node(clause);
    if (n.kind == FormulaKind::conjunction && !clause.negated()) {
      clauses.insert(clauses.end(), {n.left_child(), n.right_child()});
      continue;
    }
    const std::optional<Pick> pick = implied_pick(terms, !clause, kDepthOfPick);
    if (!pick || pick->value == 0 || choice.value_or(pick->choice) != pick->choice ||
        rows.has_split_on({UnknownKind::choice, pick->choice}))
      return std::nullopt;
    choice = pick->choice;
    is_restricted.resize(terms.values(ChoiceId(*choice)));
    if (is_restricted[pick->value]) return std::nullopt;  // this bounds the walk
    is_restricted[pick->value] = true;
    const auto [picked, absent] = operands(terms, !clause, *pick);
    found.absent.push_back(absent);
    if (found.when.is_true()) found.when = operands(terms, picked, *pick).second;
  }
  if (!choice) return std::nullopt;
  while (is_restricted.back()) is_restricted.pop_back();
  found.choice = ChoiceId(*choice);
  found.free_value = static_cast<std::uint32_t>(is_restricted.size() - 1);
  return found;
}

}  // namespace heapsum::solver::table
