// SPDX-License-Identifier: Apache-2.0
#include "handles.hpp"

#include <heapsum/drivers/sequence_driver.hpp>

namespace heapsum::closure {
namespace {

callers::IteratorUse use_after(const Transition& end, Location handle, Location result) {
  const Move& move = end.move;
  if (handle == result)
    return move.member->callable.has_receiver()
               ? callers::IteratorUse::of_new_iterator()
               : callers::IteratorUse{callers::IteratorUse::Element::none};
  if (handle != end.start.held[kHandle]) return {};
  const callers::IteratorUse before = end.from().facts.iterator;
  if (move.member == nullptr || !is_on_handle(move)) return before;
  return before.after(move.member->protocol, {move.throws, move.is_known_to_write, move.says_yes});
}

}  // namespace

Location Handles::kept_result(const Transition& end) {
  const Run& run = end.run;
  const Move& move = end.move;
  const Member& m = *move.member;
  const auto is_inside = [&](Location l) {
    return leads_inside(bench_.world, bench_.constants, run, end.start.held, l,
                        move.throws || m.is_excluded ? nullptr : &findings_.only_returned);
  };
  Location result = location_of(run.config.outcome().value);
  if (move.throws)
    result =
        surface_.is_pair() ? run.pair.old_exception : run.raises.back().thrown.object.location();
  if (std::ranges::count(end.start.held, result) > 0) return {};
  const Location other = location_of(run.pair.new_end.value);
  // In a pair, the comparison has given a twin to each result that needs further calls.
  const bool is_compared = surface_.is_pair() && !move.throws && !m.is_excluded;
  const bool leads_there = is_inside(result) || is_inside(other);
  if (is_compared ? !run.pair.twins.contains(result) || std::ranges::count(run.lent, result) > 0
                  : !leads_there)
    return {};
  const bool is_instance =
      result.is_object() && surface_.is_owner(bench_.world.facts(run.config.heap[result].of).name);
  if (m.is_excluded && (!is_instance || move.throws || m.callable.has_receiver() ||
                        (surface_.is_pair() && !run.pair.twins.contains(result)))) {
    findings_.unfollowed.insert(m.shown());
    return {};
  }
  if (!m.is_plain && m.callable.has_receiver()) record_.lessons.note_costly(m);
  bool is_kept = hand_out(run, move, result.is_object() ? result : other);
  if (is_compared) {
    is_kept &= hand_out(run, move, other);
    record_.lessons.note_result_of_old(bench_.world.facts(run.config.heap[result].of).name);
  }
  return is_kept && !is_only_read(run, result, Reach::attached) ? result : Location();
}

bool Handles::hand_out(const Run& run, const Move& move, Location object) {
  const ClassFacts& of = bench_.world.facts(run.config.heap[object].of);
  if (move.throws || of.is_lambda || (of.is_jdks && !(of.is_iterator && surface_.is_trusting()))) {
    const std::string holder =
        of.is_lambda ? "a lambda" : "an object of class " + drivers::short_name(of.name);
    findings_.note(*move.member,
                   {Rule::held_objects_are_state,
                    {},
                    "hands out a part of the state in " + (of.is_array ? "an array" : holder)});
    return false;
  }
  if (record_.lessons.is_held(of.name)) return true;
  if (inert_.contains(of.name)) return false;
  if (of.is_inside && !surface_.is_pair() && surface_.is_inert(of.name))
    inert_.insert(of.name);
  else
    record_.lessons.hold(of.name);
  return false;
}

/// Getters cannot fail, so a handle that has only those need not multiply the states.
bool Handles::is_only_read(const Run& run, Location handle, Reach reach) {
  if (!shows_only_values(bench_.world, run, handle, reach)) return false;
  for (const Member& m : surface_.members())
    if (m.receiver == bench_.world.facts(run.config.heap[handle].of).name) {
      findings_.methods.insert(m.method);
      findings_.called.insert(&m);
    }
  return true;
}

void Handles::keep(const Transition& end, const Held& roots, Location result) {
  const Held held = add(end, roots, result);
  Held handles(end.start.held.begin() + kRoots, end.start.held.end());
  if (!result.is_null()) handles.push_back(result);
  for (const Location handle : handles) {
    const std::string& name = bench_.world.facts(end.run.config.heap[handle].of).name;
    const bool is_attached = std::ranges::count(held, handle) > 0;
    if (is_attached) findings_.attached.insert(name);
    if (is_attached && handle != result) continue;
    if (surface_.api().hierarchy().is_below(name, bench_.request.owner)) {
      add(end, {handle, roots[1], roots[kHandle]}, result);
      if (roots[0].is_null() || is_attached) continue;
      record_.left_out.bounds.insert("two instances");
      add(end, {roots[0], handle, roots[kHandle]}, result);
    } else if (!is_attached && !is_only_read(end.run, handle, Reach::detached)) {
      record_.left_out.bounds.insert("one iterator or detached handle");
      add(end, {roots[0], roots[1], handle}, result);
    }
  }
}

Held Handles::add(const Transition& end, const Held& roots, Location result) {
  Held all = roots;
  all.insert(all.end(), end.start.held.begin(), end.start.held.end());
  all.push_back(result);
  State state = bench_.states.after(end.run, all, bounds_.size());
  // A caller that drops its nodes goes on with one instance, up to the larger bound.
  const bool drops_nodes = state.has_handles && state.further_held == 0 &&
                           state.size > end.frontier.scope().with_handles &&
                           state.size <= bounds_.size();
  Held held = add_state(end, std::move(state), result);
  if (drops_nodes) add_state(end, bench_.states.after(end.run, roots, bounds_.size()), result);
  return held;
}

Held Handles::add_state(const Transition& end, State state, Location result) {
  // One path may lead to several states, each by a move of its own.
  Move move = end.move;
  Held held = std::move(state.held);
  follow_iterators({end.frontier, end.start, end.run, move}, held, result, state.facts);
  const Move& before = end.from().by;
  move.source = held[kHandle] == result ? move.member : before.source;
  if (move.conduct == Conduct::careless) {
    move.careless_steps = static_cast<std::uint8_t>(before.careless_steps + 1);
    move.nulls = static_cast<std::uint8_t>(before.nulls + (passes_null(move) ? 1 : 0));
  }
  move.is_plain &= move.conduct == Conduct::ordinary && held[1].is_null();
  for (const Location l : held) {
    const auto n =
        static_cast<std::size_t>(std::ranges::find(end.start.held, l) - end.start.held.begin());
    move.kept.push_back(l.is_null() ? From{}
                                    : From{l == result ? From::Kind::result : From::Kind::held, n});
  }
  bounds_.offer(end.run, move, std::move(state));
  return held;
}

/// The caller may drop an iterator before a write ends its use, so no careful sequence is lost.
void Handles::follow_iterators(const Transition& end, const Held& held, Location result,
                               Facts& facts) {
  Move& move = end.move;
  for (std::size_t n = 0; n < kRoots; ++n) {
    const Location l = held[n];
    if (l.is_null() || !surface_.is_iterator(bench_.world.facts(end.run.config.heap[l].of).name))
      continue;
    const bool is_operand = std::ranges::any_of(move.operands, [&](From from) {
      return from.kind == From::Kind::held && end.start.held[from.index] == l;
    });
    if (n == kHandle) facts.iterator = use_after(end, l, result);
    if (move.member == nullptr || is_operand || l == result || !move.is_known_to_write) continue;
    move.writes_in_query = true;
    facts.iterator.loop = callers::IteratorUse::Loop::left;
    if (callers::ends_iteration(move.member->callable.name.name)) {
      move.conduct = Conduct::careless;
      record_.left_out.has_iterators = true;
    }
  }
}

}  // namespace heapsum::closure
