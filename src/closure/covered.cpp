// SPDX-License-Identifier: Apache-2.0
// The members whose search was complete, although others keep the class open.
//
// A state that only such members build was expanded by all of them. The states of other members only add to these.
#include "search.hpp"

namespace heapsum::closure {

void Search::note_plain_progress() {
  if (called_plainly_.empty() || has_lost_plain_state_) return;
  const auto below = [](std::optional<std::uint32_t> waiting) {
    return std::min(std::max(waiting.value_or(kNodes + 1), 1U) - 1, kNodes);
  };
  const auto [alone, with_handles] = frontier_.least_plain_sizes();
  Sizes now{below(alone), std::min(below(alone), below(with_handles))};
  if (now.with_handles < kNodesWithHandles) now.nodes = now.with_handles;
  plain_sizes_ = std::max(plain_sizes_, now);
}

/// A constructor that keeps only a capacity stores nothing.
void Search::note_stored(const Move& move, const Form& after) {
  const Member* m = move.member;
  if (m == nullptr || move.throws || move.conduct != Conduct::ordinary) return;
  if (!m->callable.has_receiver()) building_.insert(m);
  if (storing_.contains(m)) return;
  const auto contents = [](const Form& form) {
    return std::ranges::count_if(form, [](const Cell& cell) {
      return cell.kind != Cell::Kind::literal && cell.kind != Cell::Kind::truth;
    });
  };
  const bool replaces_instance = move.kept[0].kind == From::Kind::result;
  const bool stores =
      move.state == 0 || m->callable.name.name == "<init>"
          ? std::ranges::count(after, Cell::Kind::element, &Cell::kind) >
                std::ranges::count(*frontier_[move.state].form, Cell::Kind::element, &Cell::kind)
          : contents(after) > contents(*frontier_[move.state].form);
  if ((move.writes || replaces_instance) && (stores || !has_room_for_objects_)) storing_.insert(m);
}

void Search::add_needed_members(Evidence& to) const {
  for (const Member* m : building_) to.builders.insert(m->pattern);
  const bool has_method = !std::ranges::includes(building_, storing_);
  for (const Member* m : storing_)
    if (!has_method || !building_.contains(m)) to.fillers.insert(m->pattern);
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

void Search::note_covered(const std::set<const Member*>& called, Sizes sizes) {
  if (!request_.puts_plain_first ||
      (paths_.has_cut_lengths() && paths_.opaque().has_random_numbers()))
    return;
  std::set<std::string> open;
  for (const auto& [m, size] : paths_.coverage().unseen_writes())
    if (size < kLeastClaimed)
      open.insert(m->shown());
    else if (called.contains(m))
      sizes = {std::min(sizes.nodes, size), std::min(sizes.with_handles, size)};
  const std::uint32_t nodes = sizes.nodes;
  if (nodes == 0 || nodes < shared_.covered.nodes) return;
  Evidence grounds = found_;
  add_grounds(grounds);
  std::ranges::move(obstacles_of_throws(), std::back_inserter(grounds.obstacles));
  Covered now{{}, nodes, grounds.bounded, grounds.bounds, grounds.counters, grounds.trusted};
  now.with_handles = sizes.with_handles;
  if (&called == &called_plainly_) {
    if (nodes < kNodes) now.bounded.clear();
    now.bounds.erase("two instances");
    now.bounds.erase(bound_of_containers());
    now.bounds.insert("one instance");
  }
  for (const Obstacle& one : grounds.obstacles) open.insert(one.what);
  for (const Member* m : called)
    if (m->is_excluded || shared_.failures.has_failed(m->method) ||
        operands_.lack(request_.owner, *m, attached_))
      open.insert(m->shown());
  bool has_creator = false, has_user = false, has_stored = false;
  for (const Member* m : called) {
    if (open.contains(m->shown()) || !m->invariant.empty()) continue;
    now.members.insert(m->shown());
    has_creator |= !m->callable.has_receiver();
    has_user |= m->callable.name.name != "<init>";
    has_stored |= storing_.contains(m);
  }
  const auto strength = [](const Covered& c) {
    return std::tuple(c.nodes, c.members.size(), c.with_handles);
  };
  if (has_creator && has_user && has_stored && strength(now) > strength(shared_.covered))
    shared_.covered = std::move(now);
}

}  // namespace heapsum::closure
