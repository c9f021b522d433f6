// SPDX-License-Identifier: Apache-2.0
// One thread: a search that obeys the budget and numbers the paths as it meets them.
#include <heapsum/explore/engine.hpp>

#include <new>
#include <utility>

#include "completions/string_aliases.hpp"
#include "search.hpp"
#include "spent.hpp"

namespace heapsum::explore {

using semantics::Config;

namespace {

/// Returns the steps that cost as much as the attempts to merge states.
std::uint64_t steps_of(const Meetings& meetings) {
  constexpr std::uint64_t kStepsOfAttempt = 16;
  std::uint64_t attempts = meetings.joined;
  for (const auto& [why, times] : meetings.refused) attempts += times;
  return kStepsOfAttempt * attempts;
}

Result explore_in_order(semantics::Machine& machine, Frontier& frontier, std::vector<Config> start,
                        const Budget& budget, const Hooks& hooks) {
  std::uint64_t ended = 0;
  Stop stop = Stop::finished;
  const auto on_path = [&](const Position&, const Config& c) {
    ++ended;
    if (hooks.on_path) hooks.on_path(ended, c);
  };
  const auto go_on = [&](const Search& search) {
    if (hooks.on_progress) hooks.on_progress(search.result());
    stop = spent(budget, ended, search.result().steps, steps_of(frontier.meetings()));
    if (stop == Stop::finished && hooks.is_enough && hooks.is_enough(search.result()))
      stop = Stop::max_steps;
    return stop == Stop::finished;
  };
  Search search(machine, frontier, Track::nothing, {on_path, go_on, hooks.keep, budget.max_steps});
  std::uint64_t lost = 0;
  try {
    search.begin(std::move(start));
    search.run();
  } catch (const std::bad_alloc&) {  // of a limit that is not ours, such as ulimit -v
    stop = Stop::out_of_memory;
    lost = 1;  // the state at hand
  }
  Result result = search.result();
  // `keep` also drops a state when the budget ends its own search, and that may have been the last state.
  if (stop == Stop::finished && result.dropped > 0) {
    stop = spent(budget, 0, 0);
    lost = stop == Stop::finished ? 0 : 1;
  }
  result.stop = stop;
  result.meetings = frontier.meetings();
  result.unexplored = search.waiting() + lost;
  return result;
}

}  // namespace

Result explore(semantics::Machine& machine, std::vector<Config> start, const Budget& budget,
               const Hooks& hooks) {
  return explore(machine, *depth_first(), std::move(start), budget, hooks);
}

Result explore(semantics::Machine& machine, Frontier& frontier, std::vector<Config> start,
               const Budget& budget, const Hooks& hooks) {
  // Only the search for an invariant sets `keep`, and its order is depth first.
  const auto string = hooks.keep ? StringAliases::class_for(machine) : std::nullopt;
  if (!string) return explore_in_order(machine, frontier, std::move(start), budget, hooks);
  StringAliases aliases(machine.program(), *string);
  const semantics::ObservedIdentities observed(aliases);
  Hooks postponing = hooks;
  postponing.keep = [&](Config& c, Result& note) {
    return hooks.keep(c, note) && !aliases.postpones(c);
  };
  Result result = explore_in_order(machine, aliases, std::move(start), budget, postponing);
  result.dropped -= aliases.postponed();
  return result;
}

}  // namespace heapsum::explore
