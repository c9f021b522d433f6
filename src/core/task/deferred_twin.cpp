// SPDX-License-Identifier: Apache-2.0
#include "deferred_twin.hpp"

#include <algorithm>
#include <ranges>

#include <heapsum/explore/path_limits.hpp>

namespace heapsum::task {

DeferredTwin::DeferredTwin(const Task& task)
    : engine_(task.explored_program(), {}, task.bounds, terms_,
              {.limits = {std::min(task.effort, kDoubtfulQuestionMs),
                          task.settings.budget.until(task.deadline)}}) {
  engine_.machine.limit(
      explore::machine_limits(path_limits(task.settings.limits, task.program()), task.program()));
}

void DeferredTwin::push(Pending next) {
  for (const semantics::Event& e : next.state.history.events_after(next.events)) {
    next.flow = next.flow.then(e);
    next.decisions += semantics::is_decision(e) ? 1U : 0U;
  }
  next.events = next.state.history.size();
  pending_.push_back(std::move(next));
}

/// Drops the states before the first one whose flow is among the prefixes.
std::optional<DeferredTwin::Pending> DeferredTwin::take_along(
    const std::vector<explore::FlowDigest>& prefixes) {
  while (!pending_.empty()) {
    Pending next = std::move(pending_.back());
    pending_.pop_back();
    if (next.decisions < prefixes.size() && prefixes[next.decisions] == next.flow) return next;
  }
  return std::nullopt;
}

std::optional<semantics::Config> DeferredTwin::of(const semantics::Config& ended) {
  if (engine_.solver->traces() == nullptr) return std::nullopt;
  std::vector<explore::FlowDigest> prefixes(1);
  for (const semantics::Event& e : ended.history.events()) {
    if (e.kind == semantics::Event::Kind::join) return std::nullopt;
    if (semantics::is_decision(e)) prefixes.push_back(prefixes.back().then(e));
  }
  std::optional<Pending> at = take_along(prefixes);
  if (!at) {
    for (semantics::Config& start : engine_.machine.start()) push({std::move(start)});
    at = take_along(prefixes);
  }
  constexpr std::uint64_t kStepsAtOnce = 1000;
  for (; at && !at->state.ended(); at = take_along(prefixes)) {
    std::vector<semantics::Config> forks;
    engine_.machine.follow(at->state, forks, kStepsAtOnce);
    for (semantics::Config& fork : std::views::reverse(forks))
      push({std::move(fork), at->events, at->decisions, at->flow});
    push(*std::move(at));
  }
  if (!at || at->flow != prefixes.back() || at->state.outcome().kind != ended.outcome().kind)
    return std::nullopt;
  return std::move(at->state);
}

}  // namespace heapsum::task
