// SPDX-License-Identifier: Apache-2.0
#include <heapsum/calls/schedule.hpp>

#include <algorithm>

namespace heapsum::calls {

namespace {

constexpr task::Work kDiscount = 3, kGrowth = 5, kLongestSample = 60'000;

bool runs_on_jvm(const Round& round) { return round.input == Input::concrete; }

}  // namespace

Schedule::Schedule(Aim aim) : aim_(aim), concrete_passes_(aim == Aim::failures ? 3 : 1) {
  while (runs_on_jvm(kRounds[solver_.number]) || !has(kRounds[solver_.number])) ++solver_.number;
}

bool Schedule::has(const Round& round) const {
  return aim_ == Aim::failures || runs_on_jvm(round) || round.takes == Takes::unsettled;
}

std::optional<Step> Schedule::step_of(const Lane& lane) const {
  Step step{lane.number, lane.pass, kRounds[lane.number]};
  const unsigned solver_passes = aim_ == Aim::failures ? 2 : 1;
  if (lane.pass >= (runs_on_jvm(step.round) ? concrete_passes_ : solver_passes)) return {};
  task::Work& work = step.round.work;
  if (aim_ == Aim::failures)
    for (unsigned n = 0; n < lane.pass; ++n) work *= kGrowth;
  else if (runs_on_jvm(step.round))
    work = std::min(work / 2, kLongestSample);
  return step;
}

std::optional<Step> Schedule::next() const {
  const auto concrete = step_of(concrete_), solver = step_of(solver_);
  if (!concrete || !solver) return concrete ? concrete : solver;
  if (concrete->pass == 0 && concrete->number < kFirstRounds) return concrete;
  const auto owed = [](const Lane& lane, const Step& step) {
    return lane.charged + step.round.work / (lane.is_finding ? kDiscount : 1);
  };
  return owed(concrete_, *concrete) <= owed(solver_, *solver) ? concrete : solver;
}

void Schedule::advance(Lane& lane) const {
  const bool is_concrete = runs_on_jvm(kRounds[lane.number]);
  do {
    lane.number = (lane.number + 1) % kRounds.size();
    if (lane.number == 0) ++lane.pass;
  } while (runs_on_jvm(kRounds[lane.number]) != is_concrete || !has(kRounds[lane.number]));
}

void Schedule::note(const Step& step, Yield yield) {
  Lane& lane = runs_on_jvm(step.round) ? concrete_ : solver_;
  if (yield != Yield::idle) {
    lane.is_finding = yield == Yield::something;
    lane.charged += step.round.work / (lane.is_finding ? kDiscount : 1);
  }
  // A new goal is followed by a whole pass on the JVM.
  if (aim_ == Aim::goals && yield == Yield::something)
    concrete_passes_ = concrete_.pass + (&lane == &solver_ && concrete_.number == 0 ? 1 : 2);
  advance(lane);
}

}  // namespace heapsum::calls
