// SPDX-License-Identifier: Apache-2.0
#include "successors.hpp"

#include <heapsum/drivers/sequence_driver.hpp>

namespace heapsum::closure {
namespace {

/// A member with an obstacle runs on, for the sake of its other paths, until such calls have taken so much work.
constexpr task::Work kMostWorkInVain = 100'000;
/// Careless calls are made in states below this size, so that the code for them runs.
constexpr std::uint32_t kSizeWithoutCare = 4;
/// From this rank on, calls with null wait until some code has not run without them.
constexpr std::uint32_t kRankWithoutNull = 3;

}  // namespace

void Successors::enter(std::size_t state) {
  start_ = bench_.states.start_in(*frontier_[state].form, frontier_[state].facts);
}

void Successors::expand(Frontier::Turn turn) {
  using enum Frontier::Turn::Members;
  const std::size_t state = turn.state;
  const Frontier::Found& from = frontier_[state];
  enter(state);
  if (start_.run.obstacle) return findings_.note_lost_state(from.by, *start_.run.obstacle);
  if (!keeps_invariants(state)) return;
  for (const Member& m : surface_.members()) {
    if (!is_due(m) || (turn.members == plain && !m.is_plain)) continue;
    for (std::vector<From>& operands : bench_.operands.of(m, start_)) {
      // One turn of a costly member must not take the work of the plain ones.
      if (turn.members != plain && frontier_.has_plain_turn() &&
          record_.effort.head_start() == Frontier::HeadStart::over_all)
        return frontier_.postpone(state);
      Move move{state, &m, std::move(operands)};
      move.is_plain = from.by.is_plain && m.is_plain &&
                      bench_.operands.conduct(m, move.operands) == Conduct::ordinary;
      if (is_in_turn(move, turn) && !from.is_covered && !record_.lessons.is_void() &&
          record_.effort.reason_to_stop().empty())
        call(std::move(move));
    }
  }
  if (turn.members == others || turn.members == careless) return;
  Move drop{.state = state, .conduct = from.by.conduct, .is_plain = from.by.is_plain};
  const Transition dropped{frontier_, start_, start_.run, drop};
  const Location first = start_.held[0], second = start_.held[1], handle = start_.held[kHandle];
  if (!first.is_null()) handles_.keep(dropped, {second, {}, handle});
  if (!second.is_null()) handles_.keep(dropped, {second, first, handle});
  if (!handle.is_null()) handles_.keep(dropped, {first, second, {}});
}

bool Successors::keeps_invariants(std::size_t state) {
  const auto is_broken = [&](const Run& run) {
    const semantics::Outcome& end = run.config.outcome();
    return end.kind != semantics::OutcomeKind::returned ||
           bench_.world.may_hold(run.config.path, !std::get<Formula>(end.value));
  };
  for (const Member& m : surface_.members()) {
    if (m.invariant.empty() || frontier_[state].by.conduct == Conduct::careless) continue;
    for (std::vector<From>& operands : bench_.operands.of(m, start_)) {
      const Move test{state, &m, std::move(operands)};
      findings_.invariants.insert(m.invariant);
      if (std::ranges::none_of(paths_of(test), is_broken)) continue;
      record_.failures.add_broken(frontier_.moves_to(test), surface_);
      findings_.note_lost_state(
          frontier_[state].by,
          {Rule::only_size_cuts, "the states that break " + m.invariant, "are unexplored"});
      return false;
    }
  }
  return true;
}

bool Successors::is_due(const Member& m) {
  if (!record_.lessons.is_driven(m) || (m.is_excluded && m.is_observer)) return false;
  if (m.is_observer && !surface_.is_trusting() && !bench_.request.methods.contains(m.method))
    return false;
  if (are_apart_ && !m.callable.has_receiver() &&
      std::ranges::any_of(std::span(start_.held).first(kRoots), &Location::is_object))
    return false;
  return in_vain_[&m] < kMostWorkInVain;
}

/// Such a call only adds careless states. A call beside an iterator also runs in the state without it, which shows its failures.
/// In a pair it cannot wait, because it may write in the new version alone.
bool Successors::may_wait(const Move& move) {
  const Member& m = *move.member;
  const Location handle = start_.held[kHandle];
  if (handle.is_object() && !surface_.is_pair() &&
      surface_.is_iterator(bench_.world.facts(start_.run.config.heap[handle].of).name) &&
      !is_on_handle(move) && m.returns_no_handle && callers::ends_iteration(m.callable.name.name)) {
    record_.left_out.has_iterators = true;
    return true;
  }
  return record_.left_out.has_nulls && frontier_[move.state].rank() >= kRankWithoutNull &&
         bench_.operands.conduct(m, move.operands) == Conduct::careless;
}

bool Successors::is_in_turn(const Move& move, Frontier::Turn turn) {
  using enum Frontier::Turn::Members;
  if (turn.members == careless) return may_wait(move);
  if (!frontier_.scope().has_careless && may_wait(move)) {
    if (frontier_[move.state].size < kSizeWithoutCare) frontier_.owe_careless_turn(move.state);
    return false;
  }
  record_.left_out.has_left_null |= turn.members == plain && !move.is_plain;
  return move.is_plain == (turn.members == plain);
}

void Successors::call(Move move) {
  const Frontier::Found& from = frontier_[move.state];
  const Member& m = *move.member;
  move.conduct = std::max(from.by.conduct, bench_.operands.conduct(m, move.operands));
  const Member* test = surface_.test_before(m);
  const callers::IteratorUse use =
      is_on_handle(move) ? from.facts.iterator : callers::IteratorUse();
  if (test != nullptr) {
    Move careful = move;
    careful.test = test;
    make(careful);
    // Leaving out a test that writes nothing makes no difference.
    careful.omits_test = bench_.calls.is_writing(test) && !use.allows(m.protocol);
    if (careful.omits_test) make(careful);
  }
  move.breaks_protocol = !use.allows(m.protocol) && (test != nullptr || !is_move(m.protocol));
  if (move.breaks_protocol) move.conduct = Conduct::careless;
  record_.left_out.has_iterators |= move.breaks_protocol;
  make(move);
}

void Successors::make(const Move& move) {
  const Frontier::Found& from = frontier_[move.state];
  const bool is_large =
      from.size >= kSizeWithoutCare || from.extras > (start_.held[kHandle].is_null() ? 1U : 2U);
  if (move.conduct == Conduct::careless && is_large &&
      (record_.left_out.has_nulls || !passes_null(move)))
    return;
  for (const From operand : move.operands)
    if (operand.kind == From::Kind::made) {
      const drivers::Callable& maker = surface_.makers()[operand.index];
      if (class_in(maker.result) == kComparator)
        record_.left_out.orders.insert(maker.name.name == "naturalOrder" ? "the natural"
                                                                         : "the reverse");
      if (maker.is_container())
        record_.left_out.containers.insert(
            maker.name.owner.empty() ? "array" : drivers::short_name(maker.name.owner));
    }
  for (Run& run : paths_of(move))
    if (record_.effort.reason_to_stop().empty()) go_on(run, move);
}

std::vector<Run> Successors::paths_of(const Move& move) {
  const Member& m = *move.member;
  findings_.methods.insert(m.method);
  bench_.paths.coverage().watch(!m.is_excluded);
  const task::Work before = bench_.world.work();
  std::vector<Run> ends;
  do {
    if (!ends.empty()) enter(move.state);
    if (!record_.effort.reason_to_stop().empty()) return {};
    ends = bench_.calls.ends_of(move, start_);
  } while (std::ranges::any_of(ends, [&](Run& run) { return has_new_constants(run); }));
  if (move.conduct != Conduct::careless && (!m.is_default || !ends.empty()))
    findings_.called.insert(&m);
  if (move.is_plain && findings_.called.contains(&m)) findings_.called_plainly.insert(&m);
  for (const Run& run : ends)
    if (bench_.operands.open(run.looked_into)) record_.lessons.ask_for_restart();
  if (record_.lessons.must_restart()) return {};
  for (const Run& run : ends)
    if (run.obstacle) note_obstacle(run, move);
  if (std::erase_if(ends, [](const Run& run) { return run.obstacle.has_value(); }) > 0 &&
      move.conduct != Conduct::careless)
    in_vain_[&m] += bench_.world.work() - before;
  return ends;
}

void Successors::note_obstacle(const Run& run, const Move& move) {
  if (move.conduct == Conduct::careless || run.has_null_result) {
    record_.left_out.has_nulls |= passes_null(move) || run.has_null_result;
    return;
  }
  findings_.note(*move.member, run.obstacle.value());
  if (move.member->is_excluded || surface_.is_pair()) return;
  findings_.has_endless_path |= run.is_endless;
  if (run.is_endless && surface_.is_trusting())
    record_.failures.add_endless(frontier_.moves_to(move), surface_);
}

bool Successors::has_new_constants(Run& run) {
  if (run.obstacle) return false;
  const Constants::Change change = bench_.constants.absorb(start_.run.config.heap, run.config.heap);
  if (change == Constants::Change::other)
    run.give_up(Rule::held_objects_are_state, "changes static state of the JDK");
  return change == Constants::Change::first_use;
}

void Successors::go_on(Run& run, Move move) {
  move.throws = run.config.outcome().kind != semantics::OutcomeKind::returned;
  if (run.has_null_result) move.conduct = Conduct::careless;
  record_.left_out.has_nulls |= run.has_null_result;
  const Transition end{frontier_, start_, run, move};
  if (!judge_.judge(end)) return;
  move.writes = has_written(start_.run.config.heap, run.config.heap);
  move.is_known_to_write = surface_.is_pair() ? run.pair.has_old_written : move.writes;
  // No replay gets past a failed assertion, so the state after one must not stand for others.
  if (!run.config.kont.empty()) {
    if (move.writes && move.conduct != Conduct::careless)
      findings_.note(
          *move.member,
          {Rule::only_size_cuts, {}, "leaves an unexplored state after a failed assertion"});
    record_.left_out.has_nulls |= move.conduct == Conduct::careless && passes_null(move);
    return;
  }
  const Location result = handles_.kept_result(end);
  for (const Location argument : run.lent) {
    Held all = start_.held;
    all.push_back(result);
    if (leads_inside(bench_.world, bench_.constants, run, all, argument))
      findings_.note(
          *move.member,
          {Rule::held_objects_are_state, {}, "shares an array or a collection with its caller"});
  }
  move.says_yes =
      !move.throws && is_on_handle(move) && is_test(move.member->protocol) &&
      bench_.world.may_hold(run.config.path, std::get<Formula>(run.config.outcome().value));
  if (move.writes || move.says_yes || !result.is_null())
    handles_.keep(end, {start_.held.begin(), start_.held.begin() + kRoots}, result);
  else
    bench_.paths.coverage().settle(run);
}

}  // namespace heapsum::closure
