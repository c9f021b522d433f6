// SPDX-License-Identifier: Apache-2.0
// The successors of a state: the calls that a caller can make in it, and the objects that the caller can keep.
#include "numbers.hpp"
#include "search.hpp"

#include <heapsum/drivers/sequence_driver.hpp>

namespace heapsum::closure {
namespace {

/// A member with an obstacle runs on, for the sake of its other paths, until such calls have taken so much work.
constexpr task::Work kMostWorkInVain = 100'000;
/// Careless calls are made in states below this size, so that the code for them runs.
constexpr std::uint32_t kSizeWithoutCare = 4;
/// Careless states show no counters, so their number needs another limit.
constexpr std::uint8_t kMostCarelessSteps = 8;
/// From this rank on, calls with null wait until some code has not run without them.
constexpr std::uint32_t kRankWithoutNull = 3;

bool passes_null(const Move& move) { return std::ranges::any_of(move.operands, &From::has_null); }

}  // namespace

void Search::enter(std::size_t state) {
  start_ = states_.start_in(*frontier_[state].form, frontier_[state].facts);
}

void Search::expand(Frontier::Turn turn) {
  using enum Frontier::Turn::Members;
  const std::size_t state = turn.state;
  const Frontier::Found& from = frontier_[state];
  enter(state);
  if (start_.run.obstacle) return note_lost_state(from.by, *start_.run.obstacle);
  if (!keeps_invariants(state)) return;
  for (const Member& m : surface_.members()) {
    if (!is_due(m) || (turn.members == plain && !m.is_plain)) continue;
    for (std::vector<From>& operands : operands_.of(m, start_)) {
      // One turn of a costly member must not take the work of the plain ones.
      if (turn.members != plain && frontier_.has_plain_turn() &&
          head_start() == Frontier::HeadStart::over_all)
        return frontier_.postpone(state);
      Move move{state, &m, std::move(operands)};
      move.is_plain = from.by.is_plain && m.is_plain &&
                      operands_.conduct(m, move.operands) == Conduct::ordinary;
      if (is_in_turn(move, turn) && !from.is_covered && !is_void() && reason_to_stop().empty())
        call(std::move(move));
    }
  }
  if (turn.members == others || turn.members == careless) return;
  const Move drop{.state = state, .conduct = from.by.conduct, .is_plain = from.by.is_plain};
  const Location first = start_.held[0], second = start_.held[1], handle = start_.held[kHandle];
  if (!first.is_null()) keep(start_.run, drop, {second, {}, handle});
  if (!second.is_null()) keep(start_.run, drop, {second, first, handle});
  if (!handle.is_null()) keep(start_.run, drop, {first, second, {}});
}

bool Search::keeps_invariants(std::size_t state) {
  const auto is_broken = [&](const Run& run) {
    const semantics::Outcome& end = run.config.outcome();
    return end.kind != semantics::OutcomeKind::returned ||
           world_.may_hold(run.config.path, !std::get<Formula>(end.value));
  };
  for (const Member& m : surface_.members()) {
    if (m.invariant.empty() || frontier_[state].by.conduct == Conduct::careless) continue;
    for (std::vector<From>& operands : operands_.of(m, start_)) {
      const Move test{state, &m, std::move(operands)};
      found_.invariants.insert(m.invariant);
      if (std::ranges::none_of(paths_of(test), is_broken)) continue;
      shared_.failures.add_broken(frontier_.moves_to(test), surface_);
      note_lost_state(
          frontier_[state].by,
          {Rule::only_size_cuts, "the states that break " + m.invariant, "are unexplored"});
      return false;
    }
  }
  return true;
}

bool Search::is_due(const Member& m) {
  if (!is_driven(m) || (m.is_excluded && m.is_observer)) return false;
  if (m.is_observer && !surface_.is_trusting() && !request_.methods.contains(m.method))
    return false;
  if (are_apart_ && !m.callable.has_receiver() &&
      std::ranges::any_of(std::span(start_.held).first(kRoots), &Location::is_object))
    return false;
  return in_vain_[&m] < kMostWorkInVain;
}

/// Such a call only adds careless states. A call beside an iterator also runs in the state without it, which shows its failures.
/// In a pair it cannot wait, because it may write in the new version alone.
bool Search::may_wait(const Move& move) {
  const Member& m = *move.member;
  const Location handle = start_.held[kHandle];
  if (handle.is_object() && !surface_.is_pair() &&
      surface_.is_iterator(world_.facts(start_.run.config.heap[handle].of).name) &&
      !is_on_handle(move) && m.returns_no_handle && callers::ends_iteration(m.callable.name.name)) {
    has_iterators_ = true;
    return true;
  }
  return has_nulls_ && frontier_[move.state].rank() >= kRankWithoutNull &&
         operands_.conduct(m, move.operands) == Conduct::careless;
}

bool Search::is_in_turn(const Move& move, Frontier::Turn turn) {
  using enum Frontier::Turn::Members;
  if (turn.members == careless) return may_wait(move);
  if (!frontier_.scope().has_careless && may_wait(move)) {
    if (frontier_[move.state].size < kSizeWithoutCare) frontier_.owe_careless_turn(move.state);
    return false;
  }
  has_left_null_ |= turn.members == plain && !move.is_plain;
  return move.is_plain == (turn.members == plain);
}

void Search::call(Move move) {
  const Frontier::Found& from = frontier_[move.state];
  const Member& m = *move.member;
  move.conduct = std::max(from.by.conduct, operands_.conduct(m, move.operands));
  const Member* test = surface_.test_before(m);
  const callers::IteratorUse use =
      is_on_handle(move) ? from.facts.iterator : callers::IteratorUse();
  if (test != nullptr) {
    Move careful = move;
    careful.test = test;
    make(careful);
    // Leaving out a test that writes nothing makes no difference.
    careful.omits_test = writing_tests_.contains(test) && !use.allows(m.protocol);
    if (careful.omits_test) make(careful);
  }
  move.breaks_protocol = !use.allows(m.protocol) && (test != nullptr || !is_move(m.protocol));
  if (move.breaks_protocol) move.conduct = Conduct::careless;
  has_iterators_ |= move.breaks_protocol;
  make(move);
}

void Search::make(const Move& move) {
  const Frontier::Found& from = frontier_[move.state];
  const bool is_large =
      from.size >= kSizeWithoutCare || from.extras > (start_.held[kHandle].is_null() ? 1U : 2U);
  if (move.conduct == Conduct::careless && is_large && (has_nulls_ || !passes_null(move))) return;
  for (const From operand : move.operands)
    if (operand.kind == From::Kind::made) {
      const drivers::Callable& maker = surface_.makers()[operand.index];
      if (class_in(maker.result) == kComparator)
        orders_.insert(maker.name.name == "naturalOrder" ? "the natural" : "the reverse");
      if (maker.is_container())
        containers_.insert(maker.name.owner.empty() ? "array"
                                                    : drivers::short_name(maker.name.owner));
    }
  for (Run& run : paths_of(move))
    if (reason_to_stop().empty()) go_on(run, move);
}

/// The test of an iterator is also a member of its own, which accounts for its other paths.
std::vector<Run> Search::ends_of(const Move& move, const Start& start) {
  if (move.test == nullptr) return operands_.call(*move.member, move.operands, start);
  std::vector<Run> ends;
  const auto goes_on = [&](Run& asked, const semantics::Outcome& end) {
    if (end.kind != semantics::OutcomeKind::returned) return false;
    const Formula holds = std::get<Formula>(end.value);
    if (!world_.may_hold(asked.config.path, holds)) return false;
    if (!holds.is_constant()) assume(world_, asked, holds);
    return true;
  };
  for (Run& asked : operands_.call(*move.test, move.operands, start)) {
    if (asked.obstacle || !goes_on(asked, asked.config.outcome()) ||
        (surface_.is_pair() && !goes_on(asked, asked.pair.new_end)))
      continue;
    const bool writes = has_written(start.run.config.heap, asked.config.heap);
    if (writes) writing_tests_.insert(move.test);
    // If the test has drawn a value, the move would draw another, and nothing says what the test would have returned.
    if (move.omits_test &&
        (!writes || asked.has_free_result || asked.elements.size() != start.run.elements.size()))
      continue;
    Run next = move.omits_test ? with_knowledge_of(asked, start.run) : std::move(asked);
    std::ranges::move(operands_.call(*move.member, move.operands, {std::move(next), start.held}),
                      std::back_inserter(ends));
  }
  return ends;
}

std::vector<Run> Search::paths_of(const Move& move) {
  const Member& m = *move.member;
  found_.called.insert(m.method);
  paths_.coverage().watch(!m.is_excluded);
  const task::Work before = world_.work();
  std::vector<Run> ends;
  do {
    if (!ends.empty()) enter(move.state);
    if (!reason_to_stop().empty()) return {};
    ends = ends_of(move, start_);
  } while (std::ranges::any_of(ends, [&](Run& run) { return has_new_constants(run); }));
  if (move.conduct != Conduct::careless && (!m.is_default || !ends.empty())) called_.insert(&m);
  if (move.is_plain && called_.contains(&m)) called_plainly_.insert(&m);
  for (const Run& run : ends) must_restart_ |= operands_.open(run.looked_into);
  if (must_restart_) return {};
  for (const Run& run : ends)
    if (run.obstacle) note_obstacle(run, move);
  if (std::erase_if(ends, [](const Run& run) { return run.obstacle.has_value(); }) > 0 &&
      move.conduct != Conduct::careless)
    in_vain_[&m] += world_.work() - before;
  return ends;
}

void Search::note_obstacle(const Run& run, const Move& move) {
  if (move.conduct == Conduct::careless || run.has_null_result) {
    has_nulls_ |= passes_null(move) || run.has_null_result;
    return;
  }
  note(*move.member, run.obstacle.value());
  if (move.member->is_excluded || surface_.is_pair()) return;
  found_.has_endless_path |= run.is_endless;
  if (run.is_endless && surface_.is_trusting())
    shared_.failures.add_endless(frontier_.moves_to(move), surface_);
}

bool Search::has_new_constants(Run& run) {
  if (run.obstacle) return false;
  const Constants::Change change = constants_.absorb(start_.run.config.heap, run.config.heap);
  if (change == Constants::Change::other)
    run.give_up(Rule::held_objects_are_state, "changes static state of the JDK");
  return change == Constants::Change::first_use;
}

void Search::go_on(Run& run, Move move) {
  move.throws = run.config.outcome().kind != semantics::OutcomeKind::returned;
  if (run.has_null_result) move.conduct = Conduct::careless;
  has_nulls_ |= run.has_null_result;
  if (surface_.is_pair()) {
    if (!compare_versions(run, move)) return;
  } else if (is_judged(run, move)) {
    note_end(run, move);
  }
  if (!move.throws) only_throwing_[move.member].clear();
  move.writes = has_written(start_.run.config.heap, run.config.heap);
  move.is_known_to_write = surface_.is_pair() ? run.pair.has_old_written : move.writes;
  // No replay gets past a failed assertion, so the state after one must not stand for others.
  if (!run.config.kont.empty()) {
    if (move.writes && move.conduct != Conduct::careless)
      note(*move.member,
           {Rule::only_size_cuts, {}, "leaves an unexplored state after a failed assertion"});
    has_nulls_ |= move.conduct == Conduct::careless && passes_null(move);
    return;
  }
  const Location result = kept_result(run, move);
  for (const Location argument : run.lent) {
    Held all = start_.held;
    all.push_back(result);
    if (leads_inside(world_, constants_, run, all, argument))
      note(*move.member,
           {Rule::held_objects_are_state, {}, "shares an array or a collection with its caller"});
  }
  move.says_yes = !move.throws && is_on_handle(move) && is_test(move.member->protocol) &&
                  world_.may_hold(run.config.path, std::get<Formula>(run.config.outcome().value));
  if (move.writes || move.says_yes || !result.is_null())
    keep(run, move, {start_.held.begin(), start_.held.begin() + kRoots}, result);
  else
    paths_.coverage().settle(run);
}

Location Search::kept_result(const Run& run, const Move& move) {
  const Member& m = *move.member;
  const auto is_inside = [&](Location l) {
    return leads_inside(world_, constants_, run, start_.held, l,
                        move.throws || m.is_excluded ? nullptr : &found_.only_returned);
  };
  Location result = location_of(run.config.outcome().value);
  if (move.throws)
    result =
        surface_.is_pair() ? run.pair.old_exception : run.raises.back().thrown.object.location();
  if (std::ranges::count(start_.held, result) > 0) return {};
  const Location other = location_of(run.pair.new_end.value);
  // In a pair, the comparison has given a twin to each result that needs further calls.
  const bool is_compared = surface_.is_pair() && !move.throws && !m.is_excluded;
  const bool leads_there = is_inside(result) || is_inside(other);
  if (is_compared ? !run.pair.twins.contains(result) || std::ranges::count(run.lent, result) > 0
                  : !leads_there)
    return {};
  const bool is_instance =
      result.is_object() && surface_.is_owner(world_.facts(run.config.heap[result].of).name);
  if (m.is_excluded && (!is_instance || move.throws || m.callable.has_receiver() ||
                        (surface_.is_pair() && !run.pair.twins.contains(result)))) {
    found_.unfollowed.insert(m.shown());
    return {};
  }
  if (!m.is_plain && m.callable.has_receiver()) shared_.costly.insert(m.pattern);
  bool is_kept = hand_out(run, move, result.is_object() ? result : other);
  if (is_compared) {
    is_kept &= hand_out(run, move, other);
    const std::string& name = world_.facts(run.config.heap[result].of).name;
    must_restart_ |= shared_.held.contains(name) && shared_.held_by_old.insert(name).second;
  }
  return is_kept && !is_only_read(run, result, Reach::attached) ? result : Location();
}

bool Search::hand_out(const Run& run, const Move& move, Location object) {
  const ClassFacts& of = world_.facts(run.config.heap[object].of);
  if (move.throws || of.is_lambda || (of.is_jdks && !(of.is_iterator && surface_.is_trusting()))) {
    const std::string holder =
        of.is_lambda ? "a lambda" : "an object of class " + drivers::short_name(of.name);
    note(*move.member, {Rule::held_objects_are_state,
                        {},
                        "hands out a part of the state in " + (of.is_array ? "an array" : holder)});
    return false;
  }
  if (shared_.held.contains(of.name)) return true;
  if (!inert_.contains(of.name))
    (of.is_inside && !surface_.is_pair() && surface_.is_inert(of.name) ? inert_ : shared_.held)
        .insert(of.name);
  return false;
}

/// Getters cannot fail, so a handle that has only those need not multiply the states.
bool Search::is_only_read(const Run& run, Location handle, Reach reach) {
  if (!shows_only_values(world_, run, handle, reach)) return false;
  for (const Member& m : surface_.members())
    if (m.receiver == world_.facts(run.config.heap[handle].of).name) {
      found_.called.insert(m.method);
      called_.insert(&m);
    }
  return true;
}

void Search::keep(const Run& run, const Move& move, const Held& roots, Location result) {
  const Held held = add(run, move, roots, result);
  Held handles(start_.held.begin() + kRoots, start_.held.end());
  if (!result.is_null()) handles.push_back(result);
  for (const Location handle : handles) {
    const std::string& name = world_.facts(run.config.heap[handle].of).name;
    const bool is_attached = std::ranges::count(held, handle) > 0;
    if (is_attached) attached_.insert(name);
    if (is_attached && handle != result) continue;
    if (surface_.api().hierarchy().is_below(name, request_.owner)) {
      add(run, move, {handle, roots[1], roots[kHandle]}, result);
      if (roots[0].is_null() || is_attached) continue;
      found_.bounds.insert("two instances");
      add(run, move, {roots[0], handle, roots[kHandle]}, result);
    } else if (!is_attached && !is_only_read(run, handle, Reach::detached)) {
      found_.bounds.insert("one iterator or detached handle");
      add(run, move, {roots[0], roots[1], handle}, result);
    }
  }
}

Held Search::add(const Run& run, const Move& move, const Held& roots, Location result) {
  Held all = roots;
  all.insert(all.end(), start_.held.begin(), start_.held.end());
  all.push_back(result);
  State state = states_.after(run, all, bound_);
  // A caller that drops its nodes goes on with one instance, up to the larger bound.
  const bool drops_nodes = state.has_handles && state.further_held == 0 &&
                           state.size > frontier_.scope().with_handles && state.size <= bound_;
  Held held = add_state(run, move, std::move(state), result);
  if (drops_nodes) add_state(run, move, states_.after(run, roots, bound_), result);
  return held;
}

/// Such an array may double for ever although the size stays at one. A longer one is admitted only to see a new write.
bool Search::admits_width(const Run& run, const Move& move, std::uint32_t width) {
  if (width <= std::max(width_, kNodes)) return true;
  if (move.conduct == Conduct::careless) return false;
  if (width_ > 0 && !paths_.coverage().has_unseen_write(run)) {
    has_cut_width_ = true;
    return false;
  }
  width_ = width;
  must_restart_ |= has_cut_width_;
  return true;
}

Held Search::add_state(const Run& run, Move move, State state, Location result) {
  Held held = std::move(state.held);
  follow_iterators(run, held, result, move, state.facts);
  const Move& before = frontier_[move.state].by;
  move.source = held[kHandle] == result ? move.member : before.source;
  if (move.conduct == Conduct::careless) {
    move.careless_steps = static_cast<std::uint8_t>(before.careless_steps + 1);
    move.nulls = static_cast<std::uint8_t>(before.nulls + (passes_null(move) ? 1 : 0));
  }
  move.is_plain &= move.conduct == Conduct::ordinary && held[1].is_null();
  for (const Location l : held) {
    const auto n =
        static_cast<std::size_t>(std::ranges::find(start_.held, l) - start_.held.begin());
    move.kept.push_back(l.is_null() ? From{}
                                    : From{l == result ? From::Kind::result : From::Kind::held, n});
  }
  // Nulls add nothing to the size of an array, and must not run the code for larger states.
  if (move.careless_steps > kMostCarelessSteps ||
      (move.nulls > 0 && state.size + move.nulls > kNodes))
    return held;
  if (state.size > bound_) {
    const ClassFacts& of = world_.facts(state.largest);
    at_bound_.insert(move.state);
    bounded_.insert(of.name);
    found_.bounded.insert(of.is_array ? "elements in an array"
                                      : drivers::short_name(of.name) + " objects");
    if (move.conduct != Conduct::careless)
      paths_.coverage().drop(run, {move.member, frontier_[move.state].size});
    return held;
  }
  if (!admits_width(run, move, state.width)) return held;
  note_stored(move, state.form);
  paths_.coverage().settle(run);
  if (!state.flaw.empty()) {
    note_lost_state(move, {Rule::only_size_cuts, "a state", std::string(state.flaw)});
  } else if (const Frontier::Found* added = frontier_.add(std::move(state), move)) {
    has_nulls_ |= move.conduct == Conduct::careless && passes_null(move);
    must_restart_ |= move.conduct != Conduct::careless && states_.find_counters(*added->form);
  }
  return held;
}

/// The caller may drop an iterator before a write ends its use, so no careful sequence is lost.
void Search::follow_iterators(const Run& run, const Held& held, Location result, Move& move,
                              Facts& facts) {
  for (std::size_t n = 0; n < kRoots; ++n) {
    const Location l = held[n];
    if (l.is_null() || !surface_.is_iterator(world_.facts(run.config.heap[l].of).name)) continue;
    const bool is_operand = std::ranges::any_of(move.operands, [&](From from) {
      return from.kind == From::Kind::held && start_.held[from.index] == l;
    });
    if (n == kHandle) facts.iterator = use_after(move, l, result);
    if (move.member == nullptr || is_operand || l == result || !move.is_known_to_write) continue;
    move.writes_in_query = true;
    facts.iterator.loop = callers::IteratorUse::Loop::left;
    if (callers::ends_iteration(move.member->callable.name.name)) {
      move.conduct = Conduct::careless;
      has_iterators_ = true;
    }
  }
}

callers::IteratorUse Search::use_after(const Move& move, Location handle, Location result) const {
  if (handle == result)
    return move.member->callable.has_receiver()
               ? callers::IteratorUse::of_new_iterator()
               : callers::IteratorUse{callers::IteratorUse::Element::none};
  if (handle != start_.held[kHandle]) return {};
  const callers::IteratorUse before = frontier_[move.state].facts.iterator;
  if (move.member == nullptr || !is_on_handle(move)) return before;
  return before.after(move.member->protocol, {move.throws, move.is_known_to_write, move.says_yes});
}

}  // namespace heapsum::closure
