// SPDX-License-Identifier: Apache-2.0
#include "widening.hpp"

namespace heapsum::closure {
namespace {

/// Below this work, --inputs built raises the bounds although all lines have run. It gives that up at twice as much.
constexpr task::Work kCheapSearch = 550'000;
/// A step for code that has not run yet yields to the other kinds of step after so much work.
constexpr task::Work kWorkOfTurn = 100'000;

}  // namespace

std::optional<Evidence> Widening::widened(const std::function<Evidence()>& so_far) {
  Evidence ended = so_far();
  while (const auto step = next_step()) {
    const Frontier::Scope scope{
        fixpoint_.sizes().with_handles + (step->kind == Step::handles ? 1U : 0U),
        step->kind == Step::careless};
    const bool is_within_first_bound =
        scope.has_careless || (step->kind == Step::handles && scope.with_handles <= kNodes);
    const bool lacks_first_bound = fixpoint_.frontier().waits({kNodes, needs_careless_states()});
    const bool has_ended = take(*step, scope);
    if (record_.must_start_again() && (is_within_first_bound || lacks_first_bound)) return {};
    if (record_.is_interrupted() || findings_.has_obstacle()) {
      if (is_within_first_bound && findings_.has_obstacle()) return so_far();
      keep_failing_states(ended);
      break;
    }
    if (has_ended) ended = so_far();
  }
  record_.lessons.clear_restart();
  return ended;
}

/// The lower bound holds, but it must not hide a state that may fail or differ.
void Widening::keep_failing_states(Evidence& ended) const {
  for (Obstacle& one : refusals_.guards().obstacles)
    if (std::ranges::count(ended.obstacles, one.what, &Obstacle::what) == 0)
      ended.obstacles.push_back(std::move(one));
  if (bench_.surface.is_trusting())
    std::ranges::copy_if(findings_.obstacles, std::back_inserter(ended.obstacles),
                         [](const Obstacle& o) { return o.rule == Rule::failures_are_confirmed; });
}

/// Nothing says which kind of state runs the code that has not run, so the three kinds share the work, and larger states begin.
std::optional<Widening::Step> Widening::next_step() const {
  if (bench_.request.aim == Aim::labels || findings_.has_obstacle() || record_.is_interrupted())
    return {};
  const Bounds& bounds = fixpoint_.bounds();
  const std::uint32_t with_handles = fixpoint_.sizes().with_handles;
  const bool has_grown =
      !bench_.paths.coverage().unseen_writes().empty() && !record_.failures.has_bug();
  const bool can_grow =
      !bounds.at_bound().empty() && bounds.size() < kMostNodes + (has_grown ? 1 : 0);
  const bool needs_size = can_grow && (has_grown || has_unreached_lines());
  const bool needs_careless =
      needs_careless_states() && fixpoint_.frontier().waits({with_handles, true});
  const bool lags = with_handles < bounds.size();
  const bool owes_handles = lags && with_handles < done_.useful_size;
  if (needs_size || needs_careless || (lags && needs_careless_states())) {
    std::optional<Step::Kind> other;
    if (needs_careless) other = Step::careless;
    if (lags && (!other || done_.of_handles < done_.of_careless)) other = Step::handles;
    const task::Work of_other = other == Step::handles ? done_.of_handles : done_.of_careless;
    if (needs_size && (!other || done_.of_size + done_.last_of_size <= kCheapSearch + of_other))
      return Step{Step::size, Step::Aim::coverage};
    return Step{other.value(), Step::Aim::coverage};
  }
  if (owes_handles) return Step{Step::handles, Step::Aim::claim};
  if (lags && done_.has_grown_for_spare_work) return Step{Step::handles, Step::Aim::spare_work};
  if (!bench_.surface.is_trusting() || record_.effort.work() > kCheapSearch + done_.in_vain ||
      !(lags || can_grow))
    return {};
  return Step{lags ? Step::handles : Step::size, Step::Aim::spare_work};
}

bool Widening::take(Step step, Frontier::Scope scope) {
  const task::Work before = record_.effort.work();
  const std::size_t progress = bench_.paths.coverage().progress();
  if (step.aim == Step::Aim::spare_work)
    record_.effort.limit_to((2 * kCheapSearch) + done_.in_vain);
  std::optional<task::Work> until;
  if (step.kind == Step::size) {
    fixpoint_.raise_bound();
  } else if (step.aim == Step::Aim::coverage) {
    until = before + kWorkOfTurn;
  }
  bool has_ended = fixpoint_.drain(scope, until);
  // No claim is about careless states, so those that still wait do not matter.
  if (!has_ended && scope.has_careless && !record_.is_interrupted())
    has_ended = fixpoint_.drain({scope.with_handles});
  const task::Work spent = record_.effort.work() - before;
  const bool has_helped = bench_.paths.coverage().progress() > progress;
  switch (step.kind) {
    case Step::handles:
      done_.of_handles += spent;
      if (has_helped) done_.useful_size = std::max(done_.useful_size, scope.with_handles);
      break;
    case Step::careless: done_.of_careless += spent; break;
    case Step::size:
      done_.of_size += done_.last_of_size = spent;
      done_.has_grown_for_spare_work = step.aim == Step::Aim::spare_work;
      if (done_.has_grown_for_spare_work) break;
      done_.in_vain = has_helped ? 0 : done_.in_vain + spent;
      if (has_helped) done_.useful_size = fixpoint_.bounds().size();
  }
  return has_ended;
}

bool Widening::has_unreached_lines() const {
  const CodeCoverage& code = bench_.paths.coverage();
  return (findings_.obstacles.empty() && !code.unreached().empty()) ||
         std::ranges::any_of(bench_.request.suspects,
                             [&](const Site& site) { return !code.lines().contains(site.line); });
}

/// They only show that code which no careful call has run is not for larger states.
bool Widening::needs_careless_states() const {
  return bench_.surface.is_trusting() && !findings_.has_obstacle() && !record_.failures.has_bug() &&
         (!bench_.paths.coverage().unreached().empty() ||
          std::ranges::any_of(bench_.surface.members(),
                              [&](const Member& m) { return record_.has_never_run(m); }));
}

}  // namespace heapsum::closure
