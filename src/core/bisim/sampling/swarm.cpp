// SPDX-License-Identifier: Apache-2.0
#include "sampling/swarm.hpp"

#include <algorithm>

namespace heapsum::bisim {
namespace {

/// Returns the last turn of the step that was not forced.
Turn turn_of(const semantics::Config& c, Mark before) {
  Turn turn;
  for (const semantics::Event& e : c.history.events_after(before.events)) {
    if (e.forced) continue;
    if (e.kind != semantics::Event::Kind::choice) {
      turn = {Turn::Kind::decision, e.where.value, 2 * e.target + (e.result ? 1 : 0)};
      continue;
    }
    const semantics::InputReference& r = c.inputs.references[e.reference];
    const semantics::Location l = (*r.targets)[e.target];
    turn = {Turn::Kind::fresh, r.name->owner.value, r.field.value};
    if (l.is_null()) turn.kind = Turn::Kind::null;
    if (l.is_object() && (!l.is_input() || l.index() < before.objects))
      turn.kind = Turn::Kind::alias;
  }
  return turn;
}

/// Null ends a structure, and only new objects lead to the bound.
double odds_of_being_rare(Turn::Kind kind) {
  switch (kind) {
    case Turn::Kind::null: return 0.75;
    case Turn::Kind::fresh: return 0.1;
    case Turn::Kind::decision:
    case Turn::Kind::alias: break;
  }
  return 0.5;
}

}  // namespace

Swarm::Swarm(const Plan& plan, std::uint32_t length)
    : bits_(plan.seed), rare_(1.0 / std::clamp(length, 3U, 1000U)), weights_(plan.inherited) {
  std::erase_if(weights_, [&](const auto&) { return below(4) == 0; });
}

double Swarm::weight(const Turn& turn) {
  const auto [at, is_new] = weights_.try_emplace(turn, 1.0);
  if (is_new && uniform() < odds_of_being_rare(turn.kind))
    at->second = rare_ * (below(2) == 0 ? 0.2 : 1.5);
  return at->second;
}

std::size_t Swarm::pick(std::span<const semantics::Config> successors, Mark before) {
  if (successors.size() == 1) return 0;
  std::map<Turn, std::vector<std::size_t>> by_turn;
  for (std::size_t i = 0; i < successors.size(); ++i)
    by_turn[turn_of(successors[i], before)].push_back(i);
  std::size_t picked = 0;
  double total = 0;
  for (const auto& [turn, alike] : by_turn) {
    const std::size_t one = alike[below(alike.size())];
    const semantics::Config& c = successors[one];
    // An iteration has many ways to fail, and each of them ends the walk.
    const bool fails = c.ended() || std::holds_alternative<semantics::Thrown>(c.control);
    const double share = fails ? rare_ * rare_ : weight(turn);
    total += share;
    if (uniform() * total < share) picked = one;
  }
  return picked;
}

}  // namespace heapsum::bisim
