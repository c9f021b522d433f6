// SPDX-License-Identifier: Apache-2.0
// Jumps and loops. A loop is unrolled while nothing symbolic ends it. The rest of it becomes one arbitrary iteration.
#include <algorithm>
#include <ranges>
#include <span>
#include <utility>

#include "evaluator.hpp"

namespace heapsum::prover {

Value Evaluator::fly(State& s, Target to, Value value) {
  if (!s.is_dead) flights_.push_back({to, std::exchange(s, {}), value});
  return {};
}

/// Takes those to the target, or all.
std::vector<Evaluator::Flight> Evaluator::take_flights(std::size_t from,
                                                       const std::optional<Target>& to) {
  const auto first_taken =
      std::stable_partition(flights_.begin() + static_cast<std::ptrdiff_t>(from), flights_.end(),
                            [&](const Flight& f) { return to && f.to != *to; });
  std::vector<Flight> taken(std::make_move_iterator(first_taken),
                            std::make_move_iterator(flights_.end()));
  flights_.erase(first_taken, flights_.end());
  return taken;
}

/// The latest flights share the most with each other, so they are joined first.
Value Evaluator::land(State& s, std::size_t from, Target to) {
  std::vector<Flight> all = take_flights(from, to);
  Value v;
  s = {};
  for (auto& flight : std::views::reverse(all))
    m_.paths.join(s, v, std::move(flight.state), flight.value);
  return v;
}

Value Evaluator::of(State& s, ExprId at, const syntax::While& e) {
  const Target again{Target::Is::label, at}, out{Target::Is::end, at};
  const std::size_t from = flights_.size();
  loop(s, e.condition, [&](State& x) {
    const std::size_t inside = flights_.size();
    const Term goes_on = eval(x, e.condition).term;
    const auto repeat = [&](State& y) {
      eval(y, e.body);
      return fly(y, again);
    };
    branch(x, goes_on, repeat, [&](State& y) { return fly(y, out); });
    land(x, inside, again);
  });
  land(s, from, out);
  return {kFalse};
}

Value Evaluator::of(State& s, ExprId at, const syntax::Blocks&) {
  const std::size_t from = flights_.size();
  fly(s, {Target::Is::label, at, 0});
  run_blocks(at, {}, from);
  return land(s, from, {Target::Is::end, at});
}

/// Runs the blocks at which flights wait, in their order. With a head, it runs only the other blocks of that loop.
void Evaluator::run_blocks(ExprId at, std::optional<std::uint32_t> head, std::size_t from) {
  const auto& blocks = std::get<syntax::Blocks>(program_[at].node).blocks;
  const syntax::BlockOrder& order = orders_.try_emplace(at, program_, at).first->second;
  const auto is_in = [&](std::uint32_t block, std::uint32_t of) {
    return std::ranges::binary_search(order.loops_around(block), of);
  };
  while (true) {
    std::optional<std::uint32_t> next;
    for (const Flight& flight : std::span(flights_).subspan(from))
      if (const Target to = flight.to; to.is == Target::Is::label && to.of == at &&
                                       (!head || (to.label != *head && is_in(to.label, *head))) &&
                                       (!next || order.number(to.label) < order.number(*next)))
        next = to.label;
    if (!next) return;
    const Target block{Target::Is::label, at, *next};
    const auto run = [&](State& x) {
      const Value v = eval(x, blocks[block.label].body);
      fly(x, {Target::Is::end, at}, v);
    };
    State s;
    land(s, from, block);
    if (!is_in(block.label, block.label)) {
      run(s);
      continue;
    }
    loop(std::move(s), blocks[block.label].body, [&](State& x) {
      const std::size_t inside = flights_.size();
      run(x);
      run_blocks(at, block.label, inside);
      land(x, inside, block);
    });
  }
}

void Evaluator::drop_dead_variables(State& s, ExprId head) {
  const syntax::MethodId in = stack_.back().method;
  const syntax::LiveSlots live =
      liveness_.try_emplace(in, program_, in).first->second.live_before(head);
  for (std::size_t slot = 1; slot < s.variables.size(); ++slot)
    if (!live.contains(syntax::LocalSlot(slot))) s.variables[slot] = {};
}

/// Returns nothing if the loop has ended. Otherwise it leaves `entry` at the head, and returns a first part of the frame.
std::optional<Frame> Evaluator::unroll(State& entry, ExprId head, const Body& body) {
  constexpr int kMostCost = 2000, kCostOfBranches = 120;
  drop_dead_variables(entry, head);
  const State first = entry;
  const Mark at_first = mark();
  for (int cost = 0; cost < kMostCost;) {
    const Mark before = mark();
    Frame frame{m_.tick()};
    State back = entry;
    const Time outer = std::exchange(nest_, nest_ != 0 ? nest_ : frame.time);
    iterate(back, body, Until::head);
    nest_ = outer;
    if (back.is_dead) return {};
    const auto leaves = [](const Flight& f) { return f.to.is != Target::Is::handler; };
    if (std::ranges::any_of(std::span(flights_).subspan(before.flights), leaves)) {
      grow(frame, {entry, entry, back, before.effects}, m_);
      undo(before);
      return frame;
    }
    const bool has_invariants =
        result_.loops.size() > before.loops || result_.candidates.size() > before.candidates;
    cost += has_invariants ? kMostCost / 3 + 1 : back.guard == entry.guard ? 1 : kCostOfBranches;
    entry = std::move(back);
    drop_dead_variables(entry, head);
  }
  undo(at_first);
  entry = first;
  return Frame{m_.tick()};
}

void Evaluator::loop(State entry, ExprId head, const Body& body) {
  if (entry.is_dead) return;
  const Meter::Step step(meter_);
  std::optional<Frame> frame = unroll(entry, head, body);
  if (!frame) return;
  if (positions_) return closed_loop(std::move(entry), head, body);
  frame->names = program_[stack_.back().method].local_names;
  const Time outer = std::exchange(nest_, nest_ != 0 ? nest_ : frame->time);
  while (true) {
    const Mark before = mark();
    const Term is_invariant = t_.fresh(kBool, frame->time);
    State start = entry;
    forget(*frame, start, is_invariant, variable_types(), m_);
    State back = start;
    const Term passed = iterate(back, body, Until::head);
    const Iteration iteration{entry, start, back, before.effects};
    if (!back.is_dead && grow(*frame, iteration, m_)) {
      undo(before);
      continue;
    }
    const bool is_specified = passed != kFalse;
    result_.loops.push_back({head,
                             candidates_of(*frame, iteration, is_invariant, variable_types(), m_),
                             is_specified ? 0 : rules_.rounds, is_specified});
    add_candidates(result_.loops.back().guesses);
    m_.effects.births.push_back({{kNoTerm, frame->born}, m_.paths.reached(start), frame->time});
    m_.paths.assume(entry, t_.no(is_invariant));
    if (is_specified)
      step_between_cuts({head, entry, back, before}, body, passed);
    else
      step_after_iterations({head, entry, back, before}, body);
    break;
  }
  nest_ = outer;
}

}  // namespace heapsum::prover
