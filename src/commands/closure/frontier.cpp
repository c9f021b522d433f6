// SPDX-License-Identifier: Apache-2.0
#include "frontier.hpp"

namespace heapsum::closure {

const Frontier::Found* Frontier::add(State state, const Move& by) {
  auto& [form, alike] = *by_form_.try_emplace(std::move(state.form)).first;
  // An odd state must not hide another, or a bug would be blamed on its odd call.
  const auto may_hide = [](const Move& a, const Move& b) {
    return a.conduct <= b.conduct && (a.is_plain || !b.is_plain);
  };
  // A state with handles stands for one without them only where it surely gets its turn.
  for (const std::size_t n : alike)
    if (state.facts.implies(found_[n].facts) && may_hide(found_[n].by, by) &&
        (found_[n].has_handles == state.has_handles || state.size <= scope_.with_handles))
      return nullptr;
  std::erase_if(alike, [&](std::size_t n) {
    Found& old = found_[n];
    if (!old.facts.implies(state.facts) || !may_hide(by, old.by) ||
        (old.has_handles != state.has_handles && state.size > kNodesWithHandles))
      return false;
    (is_within(old, scope_) ? waiting_.due : waiting_.later).erase({old.rank(), n});
    (is_within(old, scope_) ? plain_.due : plain_.later).erase({old.size, n});
    old.is_covered = true;
    return true;
  });
  alike.push_back(found_.size());
  found_.push_back({&form, std::move(state.facts), state.size, by,
                    state.further_held + (by.conduct != Conduct::ordinary ? 1 : 0),
                    state.has_handles});
  reopen(alike.back());
  return &found_.back();
}

std::optional<Frontier::Turn> Frontier::next(HeadStart of_plain) {
  constexpr std::uint32_t kSmallRank = 2;
  using enum Turn::Members;
  if (scope_.has_careless && !careless_turns_.empty()) {
    const std::size_t state = careless_turns_.back();
    careless_turns_.pop_back();
    return Turn{state, careless};
  }
  auto &plain_due = plain_.due, &due = waiting_.due;
  if (!plain_due.empty() &&
      (due.empty() || of_plain == HeadStart::over_all ||
       plain_due.begin()->first <= due.begin()->first ||
       (of_plain == HeadStart::over_larger_states && due.begin()->first > kSmallRank)))
    return Turn{plain_due.extract(plain_due.begin()).value().second, plain};
  if (due.empty()) return {};
  const std::size_t state = due.extract(due.begin()).value().second;
  return Turn{state, found_[state].by.is_plain ? others : all};
}

std::array<std::optional<std::uint32_t>, 2> Frontier::least_plain_sizes() const {
  std::array<std::optional<std::uint32_t>, 2> least;
  const auto note = [&](bool has_handles, const auto& states) {
    const auto at = std::ranges::find(
        states, has_handles, [&](const auto& one) { return found_[one.second].has_handles; });
    std::optional<std::uint32_t>& size = least.at(has_handles ? 1 : 0);
    if (at != states.end()) size = std::min(size.value_or(at->first), at->first);
  };
  note(false, plain_.due);
  note(true, plain_.due);
  note(true, plain_.later);
  return least;
}

bool Frontier::is_within(const Found& state, Scope scope) {
  return (!state.has_handles || state.size <= scope.with_handles) &&
         (scope.has_careless || state.by.conduct != Conduct::careless);
}

void Frontier::limit_to(Scope scope) {
  scope_ = scope;
  for (Queue* queue : {&waiting_, &plain_}) {
    queue->later.merge(queue->due);
    for (auto at = queue->later.begin(); at != queue->later.end();)
      if (const auto one = at++; is_within(found_[one->second], scope))
        queue->due.insert(queue->later.extract(one));
  }
}

bool Frontier::waits(Scope scope) const {
  const auto is_due = [&](const auto& one) { return is_within(found_[one.second], scope); };
  return (scope.has_careless && !careless_turns_.empty()) ||
         std::ranges::any_of(std::array{&waiting_, &plain_}, [&](const Queue* queue) {
           return std::ranges::any_of(queue->due, is_due) ||
                  std::ranges::any_of(queue->later, is_due);
         });
}

void Frontier::owe_careless_turn(std::size_t state) {
  if (careless_turns_.empty() || careless_turns_.back() != state) careless_turns_.push_back(state);
}

void Frontier::reopen(std::size_t state) {
  const Found& one = found_[state];
  if (one.is_covered) return;
  const bool is_due = is_within(one, scope_);
  (is_due ? waiting_.due : waiting_.later).emplace(one.rank(), state);
  if (one.by.is_plain) (is_due ? plain_.due : plain_.later).emplace(one.size, state);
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
