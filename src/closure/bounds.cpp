// SPDX-License-Identifier: Apache-2.0
// The steps by which a search widens its first bounds.
//
// States in which the caller keeps an iterator, a node or a second instance take most of the work, so they have a bound of their
// own. Each step adds larger states, larger ones with handles, or careless ones. A claim has the bounds of the last step that
// has ended.
#include "search.hpp"

namespace heapsum::closure {
namespace {

/// Below this work, --inputs built raises the bounds although all lines have run. It gives that up at twice as much.
constexpr task::Work kCheapSearch = 550'000;
/// A step for code that has not run yet yields to the other kinds of step after so much work.
constexpr task::Work kWorkOfTurn = 100'000;

}  // namespace

Evidence Search::widened(Evidence ended) {
  Widening done{.last_of_size = work_alone_};
  while (const auto step = next_step(done)) {
    const Frontier::Scope scope{sizes_.with_handles + (step->kind == Step::handles ? 1U : 0U),
                                step->kind == Step::careless};
    const bool is_within_first_bound =
        scope.has_careless || (step->kind == Step::handles && scope.with_handles <= kNodes);
    const bool lacks_first_bound = frontier_.waits({kNodes, needs_careless_states()});
    const bool has_ended = take(*step, scope, done);
    if (is_void() && stop_.empty() && (is_within_first_bound || lacks_first_bound)) return found_;
    if (is_void() || !stop_.empty() || has_obstacle()) {
      if (is_within_first_bound && has_obstacle()) return so_far();
      keep_failing_states(ended);
      break;
    }
    if (has_ended) ended = so_far();
  }
  must_restart_ = false;
  return ended;
}

/// The lower bound holds, but it must not hide a state that may fail or differ.
void Search::keep_failing_states(Evidence& ended) const {
  for (Obstacle& one : guards_.found(surface_).obstacles)
    if (std::ranges::count(ended.obstacles, one.what, &Obstacle::what) == 0)
      ended.obstacles.push_back(std::move(one));
  if (surface_.is_trusting())
    std::ranges::copy_if(found_.obstacles, std::back_inserter(ended.obstacles),
                         [](const Obstacle& o) { return o.rule == Rule::failures_are_confirmed; });
}

/// Nothing says which kind of state runs the code that has not run, so the three kinds share the work, and larger states begin.
std::optional<Search::Step> Search::next_step(const Widening& done) const {
  if (request_.aim == Aim::labels || has_obstacle() || is_void() || !stop_.empty()) return {};
  const bool has_grown = !paths_.coverage().unseen_writes().empty() && !shared_.failures.has_bug();
  const bool can_grow = !at_bound_.empty() && bound_ < kMostNodes + (has_grown ? 1 : 0);
  const bool needs_size = can_grow && (has_grown || has_unreached_lines());
  const bool needs_careless =
      needs_careless_states() && frontier_.waits({sizes_.with_handles, true});
  const bool lags = sizes_.with_handles < bound_;
  const bool owes_handles = lags && sizes_.with_handles < done.useful_size;
  if (needs_size || needs_careless || (lags && needs_careless_states())) {
    std::optional<Step::Kind> other;
    if (needs_careless) other = Step::careless;
    if (lags && (!other || done.of_handles < done.of_careless)) other = Step::handles;
    const task::Work of_other = other == Step::handles ? done.of_handles : done.of_careless;
    if (needs_size && (!other || done.of_size + done.last_of_size <= kCheapSearch + of_other))
      return Step{Step::size, Step::Aim::coverage};
    return Step{other.value(), Step::Aim::coverage};
  }
  if (owes_handles) return Step{Step::handles, Step::Aim::claim};
  if (lags && done.has_grown_for_spare_work) return Step{Step::handles, Step::Aim::spare_work};
  if (!surface_.is_trusting() || work() > kCheapSearch + done.in_vain || !(lags || can_grow))
    return {};
  return Step{lags ? Step::handles : Step::size, Step::Aim::spare_work};
}

bool Search::take(Step step, Frontier::Scope scope, Widening& done) {
  const task::Work before = work();
  const std::size_t progress = paths_.coverage().progress();
  if (step.aim == Step::Aim::spare_work)
    most_work_ = std::min(most_work_, (2 * kCheapSearch) + done.in_vain);
  std::optional<task::Work> until;
  if (step.kind == Step::size) {
    ++bound_;
    for (const std::size_t state : std::exchange(at_bound_, {})) frontier_.reopen(state);
  } else if (step.aim == Step::Aim::coverage) {
    until = before + kWorkOfTurn;
  }
  bool has_ended = drain(scope, until);
  // No claim is about careless states, so those that still wait do not matter.
  if (!has_ended && scope.has_careless && !is_void() && stop_.empty())
    has_ended = drain({scope.with_handles});
  const task::Work spent = work() - before;
  const bool has_helped = paths_.coverage().progress() > progress;
  switch (step.kind) {
    case Step::handles:
      done.of_handles += spent;
      if (has_helped) done.useful_size = std::max(done.useful_size, scope.with_handles);
      break;
    case Step::careless: done.of_careless += spent; break;
    case Step::size:
      done.of_size += done.last_of_size = spent;
      done.has_grown_for_spare_work = step.aim == Step::Aim::spare_work;
      if (done.has_grown_for_spare_work) break;
      done.in_vain = has_helped ? 0 : done.in_vain + spent;
      if (has_helped) done.useful_size = bound_;
  }
  return has_ended;
}

}  // namespace heapsum::closure
