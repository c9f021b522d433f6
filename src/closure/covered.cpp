// SPDX-License-Identifier: Apache-2.0
// The members whose search was complete, although others keep the class open.
//
// A state that only such members build was expanded by all of them. The states of other members only add to these.
#include "search.hpp"

namespace heapsum::closure {

void Search::note_plain_progress() {
  if (called_plainly_.empty() || bound_ > kNodes || has_lost_plain_state_) return;
  const std::uint32_t waiting = frontier_.least_plain().value_or(kNodes + 1);
  plain_nodes_ = std::min(std::max(plain_nodes_ + 1, waiting) - 1, kNodes);
}

/// The smallest states show most classes that callers can hold. Each of those starts the search again, which is cheap only early on.
Frontier::HeadStart Search::head_start() const {
  constexpr task::Work kSharesOfStart = 50;
  using enum Frontier::HeadStart;
  if (work() > request_.most_work / 2) return none;
  return work() > request_.most_work / kSharesOfStart ? over_all : over_larger_states;
}

void Search::note_lost_state(const Move& by, Obstacle obstacle) {
  has_lost_state_ = true;
  has_lost_plain_state_ |= by.is_plain;
  note(std::move(obstacle));
}

void Search::note_covered(const std::set<const Member*>& called, std::uint32_t nodes) {
  if (!request_.puts_plain_first || nodes == 0 || nodes < shared_.covered.nodes ||
      (paths_.has_cut_lengths() && paths_.opaque().has_random_numbers()))
    return;
  Evidence grounds = found_;
  add_grounds(grounds);
  std::ranges::move(obstacles_of_throws(), std::back_inserter(grounds.obstacles));
  Covered now{{}, nodes, grounds.bounded, grounds.bounds, grounds.counters, grounds.trusted};
  if (&called == &called_plainly_) {
    if (nodes < kNodes) now.bounded.clear();
    now.bounds.erase("two instances");
    now.bounds.erase(bound_of_containers());
    now.bounds.insert("one instance");
  }
  std::set<std::string> open;
  for (const Obstacle& one : grounds.obstacles) open.insert(one.what);
  for (const Member* m : called)
    if (m->is_excluded || shared_.failures.has_failed(m->method) ||
        operands_.lack(request_.owner, *m, attached_))
      open.insert(m->shown());
  bool has_creator = false, has_user = false;
  for (const Member* m : called) {
    if (open.contains(m->shown()) || !m->invariant.empty()) continue;
    now.members.insert(m->shown());
    has_creator |= !m->callable.has_receiver();
    has_user |= m->callable.name.name != "<init>";
  }
  if (has_creator && has_user &&
      (nodes > shared_.covered.nodes || now.members.size() > shared_.covered.members.size()))
    shared_.covered = std::move(now);
}

}  // namespace heapsum::closure
