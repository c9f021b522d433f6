// SPDX-License-Identifier: Apache-2.0
#include "search.hpp"

#include <algorithm>
#include <iterator>
#include <limits>

#include <heapsum/base/check.hpp>
#include <heapsum/explore/pace.hpp>
#include <heapsum/semantics/unbound.hpp>

namespace heapsum::explore {

namespace {

using semantics::Config;
using semantics::OutcomeKind;

/// The look that comes next after so many steps.
std::uint64_t after(std::uint64_t steps) {
  constexpr std::uint64_t kStepsBetweenLooks = 64;
  return (steps / kStepsBetweenLooks + 1) * kStepsBetweenLooks;
}

bool is_on_way(const Waiting& w, const Way& way) {
  const std::vector<Turn> turns = w.at.way().turns;
  const auto [mine, next] = std::ranges::mismatch(turns, way.turns);
  return mine == turns.end() && (next == way.turns.end() || next->after >= w.at.passed);
}

/// The deepest state from which the way goes on, or at which it ends.
Waiting on_way(const std::vector<Waiting>& states, const Way& way) {
  const Waiting* found = nullptr;
  for (const Waiting& w : states) {
    if ((found == nullptr || found->at.passed < w.at.passed) && is_on_way(w, way)) found = &w;
  }
  HS_CHECK(found != nullptr);
  return *found;
}

}  // namespace

bool Search::run() {
  while (frontier_.size() > 0 && hooks_.go_on(*this)) {
    if (!follow_next(Until::end)) return false;
    if (hooks_.between_paths && !episode_) hooks_.between_paths(*this);
  }
  return frontier_.size() == 0;
}

bool Search::run_to_fork() {
  while (end_episode()) {
    if (frontier_.size() != 1) return true;
    if (!hooks_.go_on(*this) || !follow_next(Until::fork)) return false;
  }
  return false;
}

bool Search::follow_next(Until until) {
  result_.most_waiting = std::max<std::uint64_t>(result_.most_waiting, frontier_.size());
  Waiting next = take();
  if (follow(next, until)) return true;
  frontier_.push(std::move(next));
  return false;
}

/// The frontier hands out a state without open forks only when no other state has any. That ends the episode.
Waiting Search::take() {
  Waiting next = frontier_.pop();
  if (!episode_ || !next.forks.empty()) return next;
  Episode episode = *std::exchange(episode_, std::nullopt);
  if (frontier_.size() < episode.below) return next;
  next.at = episode.next();
  std::vector<Waiting> others;
  while (frontier_.size() > episode.below) others.emplace_back(frontier_.pop()).at = episode.next();
  add(std::move(others));
  return next;
}

/// False where the search was stopped before the end.
bool Search::end_episode() {
  while (episode_ && frontier_.size() > 0) {
    if (!hooks_.go_on(*this)) return false;
    Waiting next = take();
    if (episode_ && follow(next, Until::end)) continue;
    frontier_.push(std::move(next));
    if (episode_) return false;
  }
  episode_.reset();
  return true;
}

std::vector<Waiting> Search::take_all() {
  std::vector<Waiting> all;
  while (frontier_.size() > 0) all.push_back(frontier_.pop());
  return all;
}

void Search::add(std::vector<Waiting> states) {
  for (auto w = states.rbegin(); w != states.rend(); ++w) frontier_.push(std::move(*w));
}

/// Steps a state until it ends, is dropped or goes back to the frontier; its siblings wait. False
/// where the search was stopped on the way.
bool Search::follow(Waiting& w, Until until) {
  Config& c = w.state;
  bool is_asked_about = true;  // initial states and successors of forks are
  while (!c.ended()) {
    if (!advance(c)) return false;
    is_asked_about = !forks_.empty();
    if (!forks_.empty() && !fork(w)) return true;
    const bool is_far_enough = until == Until::fork && is_asked_about && !episode_;
    if (is_far_enough || (!w.forks.empty() && !c.ended() && frontier_.arrives(w))) {
      frontier_.push(std::move(w));
      return true;
    }
  }
  if (c.is_unsure() && !hooks_.go_on(*this)) return false;
  const bool was_unsure = c.is_unsure();
  if (!is_asked_about && !keeps(c)) return true;
  // A limit may have stopped `keep` itself.
  if (!was_unsure && c.is_unsure() && !hooks_.go_on(*this)) return false;
  finish(w);
  return true;
}

/// A step, or more of them up to the next fork. False where the search was stopped before.
bool Search::advance(Config& c) {
  // What a solver that is out of time could not answer must not become a result.
  if (c.is_unsure() || result_.steps >= next_look_) {
    if (!hooks_.go_on(*this)) return false;
    next_look_ = after(result_.steps);
  }
  const std::uint64_t before = c.steps;
  if (joins_) {
    const bool is_value = std::holds_alternative<semantics::Return>(c.control);
    shared_depth_ = c.kont.depth() - (is_value && !c.kont.empty() ? 1 : 0);
    machine_.step(c, forks_);
  } else {
    machine_.follow(c, forks_, most_steps());
  }
  result_.steps += c.steps - before;
  result_.states += c.steps - before + forks_.size();
  return true;
}

/// Where a limit is set, not beyond the look that follows it.
std::uint64_t Search::most_steps() const {
  if (!hooks_.most_steps) return std::numeric_limits<std::uint32_t>::max();
  return std::max(after(*hooks_.most_steps - 1), next_look_) - result_.steps;
}

void Search::begin(std::vector<Config> start) {
  result_.states = start.size();
  Waiting first{std::move(start[0])};
  std::move(start.begin() + 1, start.end(), std::back_inserter(forks_));
  if (fork(first)) frontier_.push(std::move(first));
}

/// The frontier gets the further successors that are kept. False where the first one is not.
bool Search::fork(Waiting& here) {
  const bool is_kept = keeps(here.state);
  for (std::uint32_t i = 0; i < forks_.size(); ++i) {
    if (!keeps(forks_[i])) continue;
    Waiting& other = others_.emplace_back(std::move(forks_[i]));
    if (track_ == Track::positions) other.at = here.at.turned(i + 1);
  }
  forks_.clear();
  const std::size_t waited = track_ == Track::positions ? frontier_.size() : 0;
  frontier_.fork(here, others_, shared_depth_);
  if (track_ == Track::positions && !episode_ && !here.forks.empty()) episode_ = {here.at, waited};
  ++here.at.passed;
  others_.clear();
  return is_kept;
}

bool Search::keeps(Config& c) {
  if (!hooks_.keep || semantics::is_unbound(c) || hooks_.keep(c, result_)) return true;
  ++result_.dropped;
  return false;
}

void Search::finish(Waiting& w) {
  machine_.settle_reservations(w.state);
  const semantics::Outcome& outcome = w.state.outcome();
  if (outcome.kind == OutcomeKind::infeasible) return;
  if (episode_) w.at = episode_->next();
  hooks_.on_path(w.at, w.state);  // first: what it cannot take for want of memory does not count
  ++result_.ended[outcome.kind];
  if (outcome.kind == OutcomeKind::cut) ++result_.cuts[{outcome.bound, outcome.where}];
  result_.heaps_left_out |= !w.state.heaps_left_out.is_false();
  result_.arrays_left_out |= !w.state.arrays_left_out.is_false();
  if (w.state.is_unsure()) ++result_.unsure;
}

std::optional<Waiting> Search::give_away() {
  if (episode_ && episode_->below == 0) return std::nullopt;
  auto last = frontier_.give_away();
  if (episode_ && last) --episode_->below;
  return last;
}

bool Search::unroll(std::size_t links) {
  std::vector<Waiting> states = take_all();
  bool is_running = true;
  for (; links > 0 && is_running; --links) {
    frontier_.push(std::move(states.back()));
    states.pop_back();
    is_running = follow_next(Until::end);
    if (frontier_.size() == 0) break;
    std::ranges::move(take_all(), std::back_inserter(states));
  }
  add(std::move(states));
  return is_running;
}

std::optional<Waiting> Search::replay(std::vector<Waiting> from, const Way& way,
                                      std::vector<Waiting>& trail) {
  trail.erase(
      std::ranges::partition_point(trail, [&](const Waiting& w) { return is_on_way(w, way); }),
      trail.end());
  if (!trail.empty()) from.push_back(trail.back());
  Waiting here = on_way(from, way);
  for (Way so_far = here.at.way(); so_far != way;) {
    frontier_.push(std::move(here));
    if (!follow_next(Until::fork) || !end_episode()) return std::nullopt;
    here = on_way(take_all(), way);
    const Way before = std::exchange(so_far, here.at.way());
    if (so_far != before && trail.size() < kLongestTrail) trail.push_back(here);
  }
  return here;
}

}  // namespace heapsum::explore
