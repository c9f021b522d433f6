// SPDX-License-Identifier: Apache-2.0
#include "bounds.hpp"

#include <heapsum/drivers/sequence_driver.hpp>

namespace heapsum::closure {
namespace {

/// Careless states show no counters, so their number needs another limit.
constexpr std::uint8_t kMostCarelessSteps = 8;

}  // namespace

void Bounds::restart() {
  bound_ = kNodes;
  at_bound_.clear();
  record_.left_out.width.reset();
}

void Bounds::offer(const Run& run, const Move& move, State state) {
  // Nulls add nothing to the size of an array, and must not run the code for larger states.
  if (move.careless_steps > kMostCarelessSteps ||
      (move.nulls > 0 && state.size + move.nulls > kNodes))
    return;
  if (state.size > bound_) {
    const ClassFacts& of = bench_.world.facts(state.largest);
    at_bound_.insert(move.state);
    bounded_.insert(of.name);
    record_.left_out.bounded.insert(of.is_array ? "elements in an array"
                                                : drivers::short_name(of.name) + " objects");
    if (move.conduct != Conduct::careless)
      bench_.paths.coverage().drop(run, {move.member, frontier_[move.state].size});
    return;
  }
  if (!admits_width(run, move, state.width)) return;
  listener_.note_state(move, *frontier_[move.state].form, state.form);
  bench_.paths.coverage().settle(run);
  if (!state.flaw.empty()) {
    record_.findings.note_lost_state(move,
                                     {Rule::only_size_cuts, "a state", std::string(state.flaw)});
  } else if (const Frontier::Found* added = frontier_.add(std::move(state), move)) {
    record_.left_out.has_nulls |= move.conduct == Conduct::careless && passes_null(move);
    if (move.conduct != Conduct::careless && bench_.states.find_counters(*added->form))
      record_.lessons.ask_for_restart();
  }
}

/// Such an array may double for ever although the size stays at one. A longer one is admitted only to see a new write.
bool Bounds::admits_width(const Run& run, const Move& move, std::uint32_t width) {
  if (width <= std::max(width_, kNodes)) return true;
  if (move.conduct == Conduct::careless) return false;
  if (width_ > 0 && !bench_.paths.coverage().has_unseen_write(run)) {
    record_.left_out.width = width_;
    return false;
  }
  width_ = width;
  if (record_.left_out.width) {
    record_.left_out.width = width;
    record_.lessons.ask_for_restart();
  }
  return true;
}

void Bounds::raise() {
  ++bound_;
  for (const std::size_t state : std::exchange(at_bound_, {})) frontier_.reopen(state);
}

}  // namespace heapsum::closure
