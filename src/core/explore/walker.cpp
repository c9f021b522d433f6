// SPDX-License-Identifier: Apache-2.0
#include "walker.hpp"

#include <algorithm>
#include <iterator>
#include <new>
#include <utility>

#include <heapsum/cluster/codec.hpp>
#include <heapsum/explore/pace.hpp>
#include <heapsum/semantics/unbound.hpp>

namespace heapsum::explore {

cluster::Unit unit_of(const Way& way) {
  return {cluster::encoded(way), way.turns.empty() ? 0 : way.turns.back().after};
}

Way way_of(const cluster::Unit& unit) { return cluster::decoded<Way>(unit.bytes); }

void add(Result& sum, const Result& part) {
  sum.unexplored += part.unexplored;
  sum.dropped += part.dropped;
  sum.invariant_in_error += part.invariant_in_error;
  for (const auto& [kind, paths] : part.ended) sum.ended[kind] += paths;
  for (const auto& [cut, paths] : part.cuts) sum.cuts[cut] += paths;
  sum.heaps_left_out |= part.heaps_left_out;
  sum.arrays_left_out |= part.arrays_left_out;
  sum.unsure += part.unsure;
  sum.states += part.states;
  sum.steps += part.steps;
  sum.most_waiting = std::max(sum.most_waiting, part.most_waiting);
  sum.meetings.joined += part.meetings.joined;
  for (const auto& [why, times] : part.meetings.refused) sum.meetings.refused[why] += times;
}

Walker::Walker(const Worker& worker, const Budget& budget, cluster::Channel& channel,
               std::size_t ranks)
    : worker_(worker), budget_(budget), channel_(channel), ranks_(ranks) {}

void Walker::prepare() {
  if (worker_.frontier()->joins()) guarded([&] { again(nullptr); });
}

void Walker::guarded(const std::function<void()>& action) {
  try {
    action();
  } catch (const std::bad_alloc&) {  // of a limit that is not ours, such as ulimit -v
    stop_ = Stop::out_of_memory;
  }
}

/// Does again what another worker has done and counted: the trunk, if this one has none, and the way, if there is one.
std::optional<Waiting> Walker::again(const Way* way) {
  const std::unique_ptr<Frontier> frontier = worker_.frontier();
  Search search(*worker_.machine, *frontier, Track::positions,
                {[](const Position&, const semantics::Config&) {},
                 [&](Search&) { return is_within_budget(); }, worker_.keep});
  worker_.before_replay();
  if (trunk_.empty()) {
    search.begin(semantics::start_on_demand(*worker_.machine));
    if (search.run_to_fork()) trunk_ = search.take_all();
  }
  std::optional<Waiting> found;
  std::vector<Waiting> known = trunk_;
  known.insert(known.end(), recent_.begin(), recent_.end());
  if (way != nullptr && is_within_budget()) found = search.replay(std::move(known), *way, trail_);
  worker_.after_replay();
  finish_.repeated += search.result().steps;
  return found;
}

void Walker::remember(Waiting state) {
  if (recent_.size() == kMostRecent) recent_.pop_front();
  recent_.push_back(std::move(state));
}

/// Returns false if it was stopped.
bool Walker::start(Search& search, const Way& way) {
  if (!way.turns.empty()) {
    std::optional<Waiting> state = again(&way);
    if (!state) return false;
    remember(*state);
    search.add({*std::move(state)});
    return true;
  }
  search.begin(semantics::start_on_demand(*worker_.machine));
  if (!search.run_to_fork()) return false;
  trunk_ = search.take_all();
  search.add(trunk_);
  return true;
}

cluster::Finish Walker::walk(const cluster::Unit& unit) {
  const Way way = way_of(unit);
  left_ = {unit};
  reported_ = {};
  preview_at_ = cluster::Clock::now();
  report_at_ = preview_at_ + pause_after(preview_at_ - begin_, ranks_);
  const std::unique_ptr<Frontier> frontier = worker_.frontier();
  Search search(*worker_.machine, *frontier, Track::positions,
                {.on_path =
                     [&](const Position& at, const semantics::Config& c) {
                       if (worker_.on_path) worker_.on_path(at.way(), c);
                     },
                 .go_on = [&](Search& now) { return may_go_on(now); },
                 .keep = worker_.keep,
                 .between_paths = [&](Search& now) { report_between_paths(now, *frontier); }});
  std::uint64_t lost = 1;  // the state at hand
  bool is_whole = false;
  guarded([&] {
    const bool has_started = start(search, way);
    is_whole = has_started &&
               (frontier->joins() || way.turns.empty() ||
                search.unroll(links_ahead(way, worker_.machine->policy_name()))) &&
               search.run();
    lost = has_started || way.turns.empty() ? 0 : 1;
  });
  Slice slice = take_slice(search, *frontier);
  if (is_whole) {
    commit(std::move(slice), {});
  } else {
    slice.result.stop = stop_;
    slice.result.unexplored = search.waiting() + lost;
    channel_.report({.data = cluster::encoded(slice)});
  }
  return std::exchange(finish_, {});
}

bool Walker::is_within_budget() {
  if (stop_ != Stop::finished) return false;
  stop_ = stop_at(budget_.reached());
  if (stop_ == Stop::finished && channel_.is_stopped()) stop_ = Stop::interrupted;
  return stop_ == Stop::finished;
}

bool Walker::may_go_on(Search& search) {
  const cluster::Clock::time_point now = cluster::Clock::now();
  is_report_due_ = now >= report_at_;
  if (now >= preview_at_ + longest_pause(ranks_)) {
    preview_at_ = now;
    channel_.report({.data = cluster::encoded(Slice{search.result(), {}, true})});
  }
  if (auto state = channel_.is_wanted() ? search.give_away() : std::nullopt) {
    channel_.give(*given_.insert(unit_of(state->at.way())).first);
    remember(*std::move(state));
  }
  return is_within_budget();
}

void Walker::report_between_paths(Search& search, const Frontier& frontier) {
  const bool is_full = worker_.has_gathered_much && worker_.has_gathered_much();
  if ((!is_report_due_ && !is_full) || search.waiting() == 0) return;
  std::vector<Waiting> states = search.take_all();
  std::set<cluster::Unit> left;
  for (const Waiting& w : states) left.insert(unit_of(w.at.way()));
  search.add(std::move(states));
  commit(take_slice(search, frontier), std::move(left));
}

Slice Walker::take_slice(Search& search, const Frontier& frontier) {
  Slice slice{search.take_result(), worker_.take_gathered ? worker_.take_gathered() : ""};
  Meetings& met = slice.result.meetings = frontier.meetings();
  met.joined -= reported_.joined;
  for (const auto& [why, times] : reported_.refused) met.refused[why] -= times;
  reported_ = frontier.meetings();
  finish_.steps += slice.result.steps;
  return slice;
}

/// A way that was left before and is given away now stays open, so the report need not name it.
void Walker::commit(Slice slice, std::set<cluster::Unit> left) {
  std::set<cluster::Unit> open = std::exchange(given_, {});
  open.insert(left.begin(), left.end());
  cluster::Report report;
  std::ranges::set_difference(left_, open, std::back_inserter(report.done));
  std::ranges::set_difference(open, left_, std::back_inserter(report.open));
  std::ranges::transform(report.done, std::back_inserter(slice.done), way_of);
  std::ranges::transform(report.open, std::back_inserter(slice.open), way_of);
  report.data = cluster::encoded(slice);
  left_ = std::move(left);
  channel_.report(std::move(report));
  const cluster::Clock::time_point now = cluster::Clock::now();
  report_at_ = now + pause_after(now - begin_, ranks_);
  preview_at_ = now;
  is_report_due_ = false;
}

}  // namespace heapsum::explore
