// SPDX-License-Identifier: Apache-2.0
#include "fixpoint.hpp"

#include <fmt/format.h>

namespace heapsum::closure {

void Fixpoint::restart() {
  frontier_ = {};
  bounds_.restart();
  sizes_ = {};
  passed_rank_ = 0;
  work_alone_ = 0;
  judge_.restart();
  listener_.restart();
  record_.lessons.clear_restart();
  record_.findings.restart();
  for (const auto& [of, name] : record_.lessons.counters()) record_.left_out.counters.insert(name);
  bench_.paths.coverage().forget_runs();
}

void Fixpoint::explore() {
  restart();
  frontier_.add(bench_.states.after({bench_.world.start()}, Held(kRoots), bounds_.size()),
                {.is_plain = listener_.wants_plain_turns()});
  const bool has_ended = drain({});
  is_stopped_ = record_.effort.is_stopped();
  if (!has_ended && is_stopped_)
    record_.findings.note(
        {Rule::only_size_cuts, "some states",
         fmt::format("are unexplored, because {}", record_.effort.known_reason())});
}

bool Fixpoint::drain(Frontier::Scope scope, std::optional<task::Work> until) {
  frontier_.limit_to(scope);
  const auto is_cut_off = [&] {
    return record_.lessons.is_void() || !record_.effort.reason_to_stop().empty();
  };
  bool is_cut = false;
  while (!is_cut) {
    // The class stays open, so only its failures and its covered members are left to find.
    if (record_.findings.has_obstacle() && frontier_.scope().with_handles < kNodes) {
      frontier_.limit_to(scope = {kNodes});
      until.reset();
    }
    const auto turn = frontier_.next(record_.effort.head_start());
    if (!turn) break;
    const Frontier::Found& from = frontier_[turn->state];
    if (turn->members != Frontier::Turn::Members::plain && sizes_.nodes == 0)
      passed_rank_ = std::min(std::max(passed_rank_ + 1, from.rank()) - 1, bounds_.size());
    const task::Work before = record_.effort.work();
    successors_.expand(*turn);
    if (!from.has_handles) work_alone_ += record_.effort.work() - before;
    if (!is_cut_off()) listener_.note_turn(frontier_);
    is_cut = is_cut_off() || (until && record_.effort.work() > *until);
  }
  if (!is_cut) {
    // Without a state that waits, the smaller bound leaves nothing out.
    while (scope.with_handles < bounds_.size() && !frontier_.waits({scope.with_handles + 1}))
      ++scope.with_handles;
    sizes_ = {bounds_.size(), scope.with_handles};
  }
  listener_.note_pause(is_cut ? std::nullopt : std::optional(sizes_));
  return !is_cut;
}

}  // namespace heapsum::closure
