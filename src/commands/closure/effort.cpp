// SPDX-License-Identifier: Apache-2.0
#include "effort.hpp"

namespace heapsum::closure {
namespace {

/// A bug leaves broken states, of which there are very many.
constexpr task::Work kWorkAfterBug = 1'500'000;

}  // namespace

std::string_view Effort::reason_to_stop() {
  if (world_.surface().is_trusting() && failures_.has_bug() && !work_at_bug_) work_at_bug_ = work();
  if (failures_.are_suspects_confirmed())
    stop_ = "calls had reached every failure";
  else if (memory_.has_difference)
    stop_ = "the search had found a difference";
  else if (work_at_bug_ && work() > *work_at_bug_ + kWorkAfterBug)
    stop_ = "the search had found a bug";
  else if (work() > most_work_)
    stop_ = "the search reached its limit on work";
  else if (request_.budget.is_over())
    stop_ = "the search reached the limit on time or memory";
  return stop_;
}

/// The smallest states show most classes that callers can hold. Each of those starts the search again, which is cheap only early on.
Frontier::HeadStart Effort::head_start() const {
  constexpr task::Work kSharesOfStart = 50;
  using enum Frontier::HeadStart;
  if (work() > request_.most_work / 2) return none;
  return work() > request_.most_work / kSharesOfStart ? over_all : over_larger_states;
}

}  // namespace heapsum::closure
