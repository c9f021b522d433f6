// SPDX-License-Identifier: Apache-2.0
// The successors of a state: the calls that a caller can make in it, and the objects that the caller can keep.
#include <heapsum/lower/origin.hpp>

#include "blame.hpp"
#include "results.hpp"
#include "search.hpp"

#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/drivers/sequence_driver.hpp>

namespace heapsum::closure {
namespace {

/// A member with an obstacle runs on, for the sake of its other paths, until such calls have taken so much work.
constexpr task::Work kMostWorkInVain = 100'000;
/// Null elements are passed in states below this size, so that the code for them runs.
constexpr std::uint32_t kSizeWithNulls = 4;

/// The heaps share each object until it is written.
bool has_written(const Heap& before, const Heap& after) {
  for (std::size_t n = 0; n < before.made_count(); ++n)
    if (&before[Location::made(n)] != &after[Location::made(n)]) return true;
  return &before[kStatics] != &after[kStatics];
}

bool asks_has_next(const Member& m) {
  return m.method != nullptr && m.method->code &&
         std::ranges::any_of(m.method->code->instructions, [&](const classfile::Instruction& i) {
           return classfile::is_call(i.opcode) && i.opcode != classfile::Opcode::invokedynamic &&
                  called(*m.owner, i).name == "hasNext";
         });
}

}  // namespace

void Search::enter(std::size_t state) {
  start_ = states_.start_in(*frontier_[state].form, frontier_[state].facts);
}

void Search::expand(std::size_t state) {
  enter(state);
  if (start_.run.obstacle) return found_.obstacles.push_back(*start_.run.obstacle);
  if (!keeps_invariants(state)) return;
  const Frontier::Found& from = frontier_[state];
  for (const Member& m : surface_.members()) {
    if (!is_due(m)) continue;
    for (std::vector<From>& operands : operands_.of(m, start_))
      if (!from.is_covered && !is_void() && reason_to_stop().empty())
        call({state, &m, std::move(operands)});
  }
  const Move drop{.state = state, .oddity = from.by.oddity};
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
    if (m.invariant.empty() || frontier_[state].by.oddity == Oddity::null_element) continue;
    for (std::vector<From>& operands : operands_.of(m, start_)) {
      const Move test{state, &m, std::move(operands)};
      found_.invariants.insert(m.invariant);
      if (std::ranges::none_of(paths_of(test), is_broken)) continue;
      shared_.failures.add_broken(frontier_.moves_to(test), surface_);
      note({Rule::only_size_cuts, "the states that break " + m.invariant, "are unexplored"});
      return false;
    }
  }
  return true;
}

bool Search::is_due(const Member& m) {
  if (!m.invariant.empty()) return false;
  if (m.is_observer && !surface_.is_trusting() && !request_.methods.contains(m.method))
    return false;
  if (are_apart_ && !m.callable.has_receiver() &&
      std::ranges::any_of(std::span(start_.held).first(kRoots), &Location::is_object))
    return false;
  return in_vain_[&m] < kMostWorkInVain;
}

void Search::call(Move move) {
  const Frontier::Found& from = frontier_[move.state];
  move.oddity = std::max(from.by.oddity, operands_.oddity(*move.member, move.operands));
  if (move.oddity == Oddity::null_element && has_null_elements_ &&
      (from.size >= kSizeWithNulls || from.extras > 1))
    return;
  for (const From operand : move.operands)
    if (operand.kind == From::Kind::made) {
      const drivers::Callable& maker = surface_.makers()[operand.index];
      has_comparator_ |= class_in(maker.result) == kComparator;
      if (maker.is_container())
        found_.bounds.insert("new, modifiable arguments of up to two elements");
    }
  for (const Run& run : paths_of(move))
    if (reason_to_stop().empty()) go_on(run, move);
}

std::vector<Run> Search::paths_of(const Move& move) {
  const Member& m = *move.member;
  const auto item = world_.item(static_cast<std::size_t>(&m - surface_.members().data()));
  if (!item) {
    note(m, {Rule::every_writer_runs, {}, "cannot be called by a driver"});
    return {};
  }
  found_.called.insert(m.method);
  const task::Work before = world_.work();
  std::vector<Run> ends;
  do {
    if (!ends.empty()) enter(move.state);
    if (!reason_to_stop().empty()) return {};
    ends = operands_.call(*item, move.operands, start_);
  } while (std::ranges::any_of(ends, [&](Run& run) { return has_new_constants(run); }));
  for (const Run& run : ends) must_restart_ |= operands_.open(run.looked_into);
  if (must_restart_) return {};
  for (const Run& run : ends)
    if (run.obstacle) note_obstacle(run, move);
  if (std::erase_if(ends, [](const Run& run) { return run.obstacle.has_value(); }) > 0 &&
      move.oddity != Oddity::null_element)
    in_vain_[&m] += world_.work() - before;
  return ends;
}

void Search::note_obstacle(const Run& run, const Move& move) {
  if (move.oddity == Oddity::null_element) {
    has_null_elements_ = true;
    return;
  }
  note(*move.member, run.obstacle.value());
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

void Search::go_on(const Run& run, Move move) {
  move.throws = run.config.outcome().kind != semantics::OutcomeKind::returned;
  if (move.throws && frontier_[move.state].by.oddity != Oddity::null_element) note_throw(run, move);
  if (!move.throws) only_throwing_[move.member].clear();
  move.writes = has_written(start_.run.config.heap, run.config.heap);
  // No replay gets past a failed assertion, so the state after one must not stand for others.
  if (!run.config.kont.empty()) {
    if (move.writes && move.oddity != Oddity::null_element)
      note(*move.member,
           {Rule::only_size_cuts, {}, "leaves an unexplored state after a failed assertion"});
    has_null_elements_ |= move.oddity == Oddity::null_element;
    return;
  }
  Location result = move.throws ? run.raises.back().thrown.object.location()
                                : location_of(run.config.outcome().value);
  if (std::ranges::count(start_.held, result) > 0 ||
      !leads_inside(world_, constants_, run, start_.held, result) || !hand_out(run, move, result))
    result = {};
  for (const Location argument : run.lent) {
    Held all = start_.held;
    all.push_back(result);
    if (leads_inside(world_, constants_, run, all, argument))
      note(*move.member,
           {Rule::held_objects_are_state, {}, "shares an array or a collection with its caller"});
  }
  if (move.writes || !result.is_null())
    keep(run, move, {start_.held.begin(), start_.held.begin() + kRoots}, result);
}

/// The caller is hardly to blame for the three kinds of refusal that are doubted here.
void Search::note_throw(const Run& run, const Move& move) {
  const report::Cause cause = paths_.cause_of(run);
  const auto blame = shared_.failures.add(cause, frontier_.moves_to(move), surface_);
  if (!blame || !surface_.is_trusting()) return;
  const std::string thrown = drivers::short_name(cause.thrown);
  found_.refused_with.insert(thrown);
  if (move.member->method != nullptr &&
      has_blameless_arguments(world_, run, move, cause, blame->sources))
    note(*move.member, {Rule::failures_are_confirmed,
                        {},
                        fmt::format("throws {} without a bad argument", thrown)});
  if (cause.stack.size() > 1 && move.oddity == Oddity::none &&
      thrown != "UnsupportedOperationException")
    only_throwing_.emplace(move.member, thrown);
  const bool is_of_iterator =
      thrown == "ConcurrentModificationException" ||
      (thrown == "NoSuchElementException" && !cause.stack.empty() &&
       lower::stem_of_name(cause.stack.front().method) == "next" && asks_has_next(*move.member));
  if (is_of_iterator && move.member->receiver == request_.owner && start_.held[1].is_null() &&
      start_.held[kHandle].is_null() && cause.stack.front().owner != request_.owner &&
      std::ranges::count(move.operands, From::Kind::held, &From::kind) == 1)
    note(
        *move.member,
        {Rule::failures_are_confirmed, {}, fmt::format("gets a {} from its own iterator", thrown)});
}

bool Search::hand_out(const Run& run, const Move& move, Location object) {
  const ClassFacts& of = world_.facts(run.config.heap[object].of);
  if (move.throws || of.is_jdks || of.is_lambda) {
    const std::string holder =
        of.is_lambda ? "a lambda" : "an object of class " + drivers::short_name(of.name);
    note(*move.member, {Rule::held_objects_are_state,
                        {},
                        "hands out a part of the state in " + (of.is_array ? "an array" : holder)});
    return false;
  }
  if (shared_.held.contains(of.name)) return true;
  if (!inert_.contains(of.name))
    (of.is_inside && surface_.is_inert(of.name) ? inert_ : shared_.held).insert(of.name);
  return false;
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
    } else if (!is_attached) {
      found_.bounds.insert("one iterator or detached handle");
      add(run, move, {roots[0], roots[1], handle}, result);
    }
  }
}

Held Search::add(const Run& run, Move move, Held roots, Location result) {
  roots.insert(roots.end(), start_.held.begin(), start_.held.end());
  roots.push_back(result);
  State state = states_.after(run, roots, bound_);
  Held held = std::move(state.held);
  for (const Location l : held) {
    const auto n =
        static_cast<std::size_t>(std::ranges::find(start_.held, l) - start_.held.begin());
    move.kept.push_back(l.is_null() ? From{}
                                    : From{l == result ? From::Kind::result : From::Kind::held, n});
  }
  if (state.size > bound_) {
    const ClassFacts& of = world_.facts(state.largest);
    at_bound_.insert(move.state);
    bounded_.insert(of.name);
    found_.bounded.insert(of.is_array ? "elements in an array"
                                      : drivers::short_name(of.name) + " objects");
  } else if (!state.flaw.empty()) {
    note({Rule::only_size_cuts, "a state", std::string(state.flaw)});
  } else if (const Frontier::Found* added = frontier_.add(std::move(state), move)) {
    has_null_elements_ |= move.oddity == Oddity::null_element;
    if (const auto field = states_.find_counter(*added->form)) note_counter(*field);
  }
  return held;
}

void Search::note_counter(FieldOf field) {
  must_restart_ = true;
  const auto [of, slot] = field;
  found_.counters.insert(
      world_.facts(of).is_array
          ? "elements of arrays"
          : lower::origin_of(world_.program(), world_.names(), of, FieldSlot(slot)).name);
}

}  // namespace heapsum::closure
