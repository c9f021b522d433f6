// SPDX-License-Identifier: Apache-2.0
#include "flow_follower.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

namespace heapsum::task {

FlowFollower::FlowFollower(Task task) : task_(std::move(task)) {
  for (semantics::Config& start : evaluator_.stopping_machine().start()) push({std::move(start)});
}

/// Drops the states that have followed the last path beyond the decision at which this one leaves it.
void FlowFollower::turn_to(const semantics::History& history) {
  const std::size_t events = history.shared_with(last_);
  last_ = history;
  decisions_.resize(events + 1);
  prefixes_.resize(decisions_.back() + 1);
  std::erase_if(pending_, [&](const Pending& p) { return p.shared > decisions_.back(); });
  for (const semantics::Event& e : history.events_after(events)) {
    if (semantics::is_decision(e)) prefixes_.push_back(prefixes_.back().then(e));
    decisions_.push_back(prefixes_.size() - 1);
  }
}

bool FlowFollower::is_on_flow(const Pending& pending) const {
  return pending.decisions < prefixes_.size() && prefixes_[pending.decisions] == pending.flow;
}

void FlowFollower::push(Pending next) {
  if (is_on_flow(next)) next.shared = next.decisions;
  for (const semantics::Event& e : next.state.history.events_after(next.events)) {
    if (!semantics::is_decision(e)) continue;
    next.flow = next.flow.then(e);
    ++next.decisions;
    if (is_on_flow(next)) next.shared = next.decisions;
  }
  next.events = next.state.history.size();
  pending_.push_back(std::move(next));
}

std::optional<FlowFollower::Pending> FlowFollower::take_next() {
  const auto at =
      std::ranges::find_last_if(pending_, [&](const Pending& p) { return is_on_flow(p); }).begin();
  if (at == pending_.end()) return std::nullopt;
  Pending next = std::move(*at);
  pending_.erase(at);
  return next;
}

void FlowFollower::advance(Pending next) {
  constexpr std::uint64_t kStepsAtOnce = 1000;
  semantics::Machine& machine = next.values ? evaluator_.machine() : evaluator_.stopping_machine();
  std::vector<semantics::Config> forks;
  const std::uint64_t before = next.state.steps;
  machine.follow(next.state, forks, kStepsAtOnce);
  steps_ += next.state.steps - before;
  for (semantics::Config& fork : std::views::reverse(forks))
    push({std::move(fork), next.values, next.events, next.decisions, next.flow, next.shared});
  push(std::move(next));
}

/// The decisions of the old values are not part of the flow.
void FlowFollower::go_on_at_call(Pending stopped) {
  if (!evaluator_.is_call_of_entry(stopped.state)) {
    evaluator_.resume(stopped.state);
    return push(std::move(stopped));
  }
  auto all = evaluator_.begin(std::move(stopped.state), of_old_values_);
  for (auto& [state, values] : std::views::reverse(all)) {
    const std::size_t events = state.history.size();
    push({std::move(state), std::move(values), events, stopped.decisions, stopped.flow});
  }
}

Evaluation FlowFollower::evaluate(const semantics::Config& ended) {
  turn_to(ended.history);
  Evaluation found;
  std::vector<Pending> unfinished;  // they may stand for inputs of later flows too
  bool is_reached = false;
  while (!found.holds_in) {
    if (budget_.is_over() || (budget_.is_out_of_work && budget_.is_out_of_work(steps_))) {
      found.open_because = kOpenByLimit;
      break;
    }
    std::optional<Pending> next = take_next();
    if (!next) break;
    if (!next->state.ended()) {
      advance(*std::move(next));
    } else if (evaluator_.is_stopped(next->state)) {
      go_on_at_call(*std::move(next));
    } else if (next->flow == prefixes_.back() &&
               next->state.outcome().kind == ended.outcome().kind) {
      is_reached = true;
      evaluator_.test(next->state, next->values, found);
    } else {
      found.note_gaps(next->state);
      unfinished.push_back(*std::move(next));
    }
  }
  pending_.append_range(std::views::as_rvalue(unfinished));
  if (found.open_because.empty()) found.open_because = of_old_values_.open_because;
  if (found.open_because.empty() && !is_reached)
    found.open_because = "a second run with the old values does not take this path";
  return found;
}

}  // namespace heapsum::task
