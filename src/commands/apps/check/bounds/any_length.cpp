// SPDX-License-Identifier: Apache-2.0
#include "any_length.hpp"

#include <heapsum/task/desk.hpp>
#include <heapsum/task/reasons.hpp>

namespace heapsum::check {

AnyLength for_any_length(task::Task task, task::Work most) {
  // What a callee leaves by its contract, and what a search knows of an invariant, is said element by element.
  if (task.searched_for || task.unfolded || !task.program().by_contract.empty()) return {};
  task.bounds.is_length_free = true;
  task.settings.merge =
      explore::Merge::none;  // what is read beyond the room has no name to join it by
  task.effort = task::kBriefEffort;
  task::Desk desk(task);
  BeyondBounds shown;
  shown.report.shows = report::Induction::Shows::part;
  explore::Hooks hooks;
  hooks.on_path = [&](std::uint64_t, const semantics::Config& c) {
    const semantics::Outcome& end = c.outcome();
    if (semantics::is_error(end.kind) && !is_allowed(task.program(), end.where))
      shown.open.insert({end.kind, end.where});
  };
  hooks.is_enough = [&](const explore::Result& so_far) {
    return task::left_out_by(so_far).any() || task::kWorkOfSetup + desk.work(so_far.steps) > most;
  };
  const explore::Result result =
      explore::explore(desk.machine(), *desk.frontier(), desk.start(), desk.budget(), hooks);
  AnyLength found{.work = task::kWorkOfSetup + desk.work(result.steps)};
  if (!task::gaps_of_search(task, result).empty()) return found;
  return {std::move(shown), found.work, result.complete()};
}

}  // namespace heapsum::check
