// SPDX-License-Identifier: Apache-2.0
#include "frontier.hpp"

namespace heapsum::closure {

const Frontier::Found* Frontier::add(State state, const Move& by) {
  auto& [form, alike] = *by_form_.try_emplace(std::move(state.form)).first;
  // An odd state must not hide another, or a bug would be blamed on its odd call.
  const auto may_hide = [](const Move& a, const Move& b) {
    return a.conduct <= b.conduct && (a.is_plain || !b.is_plain);
  };
  for (const std::size_t n : alike)
    if (state.facts.implies(found_[n].facts) && may_hide(found_[n].by, by)) return nullptr;
  std::erase_if(alike, [&](std::size_t n) {
    Found& old = found_[n];
    if (!old.facts.implies(state.facts) || !may_hide(by, old.by)) return false;
    waiting_.erase({old.rank(), n});
    plain_.erase({old.size, n});
    old.is_covered = true;
    return true;
  });
  alike.push_back(found_.size());
  found_.push_back({&form, std::move(state.facts), state.size, by,
                    state.further_held + (by.conduct != Conduct::ordinary ? 1 : 0)});
  reopen(alike.back());
  return &found_.back();
}

std::optional<Frontier::Turn> Frontier::next(HeadStart of_plain) {
  constexpr std::uint32_t kSmallRank = 2;
  using enum Turn::Members;
  if (has_careless_ && !careless_turns_.empty()) {
    const std::size_t state = careless_turns_.back();
    careless_turns_.pop_back();
    return Turn{state, careless};
  }
  if (!plain_.empty() &&
      (waiting_.empty() || of_plain == HeadStart::over_all ||
       plain_.begin()->first <= waiting_.begin()->first ||
       (of_plain == HeadStart::over_larger_states && waiting_.begin()->first > kSmallRank)))
    return Turn{plain_.extract(plain_.begin()).value().second, plain};
  if (waiting_.empty()) return {};
  const std::size_t state = waiting_.extract(waiting_.begin()).value().second;
  return Turn{state, found_[state].by.is_plain ? others : all};
}

std::optional<std::uint32_t> Frontier::least_plain() const {
  return plain_.empty() ? std::nullopt : std::optional(plain_.begin()->first);
}

bool Frontier::admit_careless() {
  if (std::exchange(has_careless_, true)) return false;
  for (std::size_t n = 0; n < found_.size(); ++n)
    if (found_[n].by.conduct == Conduct::careless) reopen(n);
  return true;
}

void Frontier::owe_careless_turn(std::size_t state) {
  if (careless_turns_.empty() || careless_turns_.back() != state) careless_turns_.push_back(state);
}

void Frontier::reopen(std::size_t state) {
  const Found& one = found_[state];
  if (!one.is_covered && (has_careless_ || one.by.conduct != Conduct::careless))
    waiting_.emplace(one.rank(), state);
  if (!one.is_covered && one.by.is_plain) plain_.emplace(one.size, state);
}

std::vector<const Move*> Frontier::moves_to(const Move& last) const {
  std::vector<const Move*> moves{&last};
  while (moves.back()->state != 0) moves.push_back(&found_[moves.back()->state].by);
  std::ranges::reverse(moves);
  return moves;
}

namespace {

using drivers::TracedCall;
using Operand = TracedCall::Operand;

std::vector<TracedCall> only_needed(std::vector<TracedCall> calls, std::set<std::size_t> needed) {
  for (std::size_t n = calls.size(); n-- > 0;)
    for (const Operand& one : calls[n].operands)
      if (needed.contains(n) && one.kind == Operand::Kind::result) needed.insert(one.call);
  std::vector<TracedCall> kept;
  for (const std::size_t n : needed)
    for (Operand& one : kept.emplace_back(std::move(calls[n])).operands)
      one.call =
          static_cast<std::size_t>(std::distance(needed.begin(), needed.lower_bound(one.call)));
  return kept;
}

}  // namespace

std::vector<TracedCall> calls_of(const std::vector<const Move*>& moves, const Surface& surface,
                                 std::span<const std::int64_t> values) {
  std::vector<TracedCall> calls;
  std::set<std::size_t> writers;
  std::vector<Operand> held;
  std::size_t drawn = 0;
  bool has_just_written = false;
  const auto plain = [&](From from) {
    if (from.kind != From::Kind::any) return Operand{Operand::Kind::null};
    return Operand{Operand::Kind::any, 0, drawn < values.size() ? values[drawn++] : 0};
  };
  const auto operand = [&](From from) -> Operand {
    if (from.kind == From::Kind::held) return held.at(from.index);
    if (from.kind == From::Kind::any || from.kind == From::Kind::null) return plain(from);
    if (from.kind == From::Kind::made) {
      TracedCall& maker = calls.emplace_back(TracedCall{surface.makers()[from.index]});
      while (maker.operands.size() < maker.callee.operands.size())
        maker.operands.push_back(plain(from.part(maker.operands.size())));
    }
    return {Operand::Kind::result, calls.size() - 1};
  };
  for (const Move* move : moves) {
    std::vector<Operand> operands, kept;
    std::ranges::transform(move->operands, std::back_inserter(operands), operand);
    if (move->test != nullptr && !move->omits_test && (move->writes || move == moves.back())) {
      // A test that writes nothing need not come twice.
      if (!calls.empty() && calls.back().callee == move->test->callable && !has_just_written)
        writers.erase(calls.size() - 1);
      writers.insert(calls.size());
      calls.push_back({.callee = move->test->callable, .operands = operands, .is_true = true});
    }
    if (const Member* m = move->member) {
      if (move->writes || move->says_yes) writers.insert(calls.size());
      calls.push_back({m->callable, operands, move->throws, !m->invariant.empty(), move->says_yes,
                       move->is_known_to_write});
      has_just_written = move->writes;
    }
    std::ranges::transform(move->kept, std::back_inserter(kept), operand);
    held = std::move(kept);
  }
  return only_needed(std::move(calls), std::move(writers));
}

}  // namespace heapsum::closure
