// SPDX-License-Identifier: Apache-2.0
#include "any_depth.hpp"

#include <algorithm>
#include <utility>

#include <heapsum/semantics/machine.hpp>

namespace heapsum::check {

/// The rival starts anew in each turn, so its share at least doubles.
Work AnyDepthRace::next_share(const CheckedMethod& paused, const task::Rung& rung) {
  constexpr Work kPartOfSearch = 4, kPartOfLimit = 8, kMostInAll = 2'000'000;
  const Work most = std::min(kMostInAll, rung.how.budget.work().value_or(~Work{0}) / kPartOfLimit);
  const Work share = std::min(paused.work / kPartOfSearch, most - std::min(most, spent_));
  if (has_left_ || share == 0 || share < 2 * last_share_) return 0;
  spent_ += share;
  return last_share_ = share;
}

CheckedMethod AnyDepthRace::after_turn(CheckedMethod paused, task::Rung rung,
                                       const Attempt& attempt, const Decides& decides) {
  const report::Options& bounds = paused.table.options();
  // Until k has left an input out, both searches are the same. --keeps has a proof of its own for every size.
  if (paused.has_defect() || !paused.left_out_by().heaps || !bounds.k || bounds.keeps_invariants)
    return paused;
  const Work share = next_share(paused, rung);
  if (share == 0) return paused;
  rung.how.limits.k = semantics::kUnbounded;
  rung.how.limits.unwind = bounds.unwind;
  rung.how.budget.bookmark = nullptr;
  rung.most = task::kWorkOfSetup + share;
  if (rung.deadline) *rung.deadline -= (*rung.deadline - task::Clock::now()) / 2;
  CheckedMethod rival = attempt(rung);
  if (!rival.is_stopped() && decides(rival)) {
    rival.work += paused.work;
    return rival;
  }
  has_left_ = !rival.is_stopped() || rival.has_defect();
  paused.table.inherit(std::move(rival.table), verdict::Table::Inherited::new_defects);
  return paused;
}

}  // namespace heapsum::check
