// SPDX-License-Identifier: Apache-2.0
#include "frontier.hpp"

namespace heapsum::closure {

const Frontier::Found* Frontier::add(State state, const Move& by) {
  const bool is_odd = by.state < found_.size() &&
                      (found_[by.state].is_odd || std::ranges::count(by.operands, From::null) > 0 ||
                       (by.member != nullptr && by.member->is_internal));
  auto& [form, alike] = *by_form_.try_emplace(std::move(state.form)).first;
  // An odd state must not hide another, or a bug would be blamed on its odd call.
  for (const std::size_t n : alike)
    if (state.facts.implies(found_[n].facts) && (is_odd || !found_[n].is_odd)) return nullptr;
  std::erase_if(alike, [&](std::size_t n) {
    const Found& old = found_[n];
    if (!old.facts.implies(state.facts) || (is_odd && !old.is_odd)) return false;
    waiting_.erase({old.rank(), n});
    return true;
  });
  alike.push_back(found_.size());
  found_.push_back({&form, std::move(state.facts), state.size, by, is_odd,
                    state.further_held + (is_odd ? 1 : 0)});
  waiting_.emplace(found_.back().rank(), alike.back());
  return &found_.back();
}

std::optional<std::size_t> Frontier::next() {
  if (waiting_.empty()) return {};
  return waiting_.extract(waiting_.begin()).value().second;
}

std::vector<programs::TracedCall> Frontier::calls_to(const Move& last) const {
  using Operand = programs::TracedCall::Operand;
  std::vector<const Move*> moves{&last};
  while (moves.back()->state != 0) moves.push_back(&found_[moves.back()->state].by);
  std::ranges::reverse(moves);
  std::vector<programs::TracedCall> calls;
  std::array<Operand, 3> held{};
  const auto operand = [&](From from) -> Operand {
    if (from == From::any) return {Operand::Kind::any};
    if (from == From::null) return {Operand::Kind::null};
    if (from == From::result) return {Operand::Kind::result, calls.size() - 1};
    return held.at(static_cast<std::size_t>(from));
  };
  for (const Move* move : moves) {
    if (move->member != nullptr) calls.push_back({move->member->callable, {}, move->throws});
    for (const From from : move->operands) calls.back().operands.push_back(operand(from));
    held = {operand(move->kept[0]), operand(move->kept[1]), operand(move->kept[2])};
  }
  return calls;
}

}  // namespace heapsum::closure
