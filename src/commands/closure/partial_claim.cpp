// SPDX-License-Identifier: Apache-2.0
#include "partial_claim.hpp"

#include "grounds.hpp"

namespace heapsum::closure {

/// A constructor that keeps only a capacity stores nothing.
void PartialClaim::note_state(const Move& move, const Form& before, const Form& after) {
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
  const bool stores = move.state == 0 || m->callable.name.name == "<init>"
                          ? std::ranges::count(after, Cell::Kind::element, &Cell::kind) >
                                std::ranges::count(before, Cell::Kind::element, &Cell::kind)
                          : contents(after) > contents(before);
  if ((move.writes || replaces_instance) && (stores || !has_room_for_objects_)) storing_.insert(m);
}

void PartialClaim::note_turn(const Frontier& frontier) {
  if (findings_.called_plainly.empty() || findings_.has_lost_plain_state) return;
  const auto below = [](std::optional<std::uint32_t> waiting) {
    return std::min(std::max(waiting.value_or(kNodes + 1), 1U) - 1, kNodes);
  };
  const auto [alone, with_handles] = frontier.least_plain_sizes();
  Sizes now{below(alone), std::min(below(alone), below(with_handles))};
  if (now.with_handles < kNodesWithHandles) now.nodes = now.with_handles;
  plain_sizes_ = std::max(plain_sizes_, now);
}

void PartialClaim::note_pause(std::optional<Sizes> ended) {
  if (ended && !findings_.has_lost_state)
    note_covered(Members::all, {kNodes, std::min(ended->with_handles, kNodes)});
  note_covered(Members::plain, plain_sizes_);
}

void PartialClaim::note_covered(Members members, Sizes sizes) {
  if (!bench_.request.puts_plain_first ||
      (bench_.paths.has_cut_lengths() && bench_.paths.opaque().has_random_numbers()))
    return;
  const std::set<const Member*>& called =
      members == Members::plain ? findings_.called_plainly : findings_.called;
  std::set<std::string> open;
  for (const auto& [m, size] : bench_.paths.coverage().unseen_writes())
    if (size < kLeastClaimed)
      open.insert(m->shown());
    else if (called.contains(m))
      sizes = {std::min(sizes.nodes, size), std::min(sizes.with_handles, size)};
  const std::uint32_t nodes = sizes.nodes;
  if (nodes == 0 || nodes < best_.nodes) return;
  const LeftOut& left_out = record_.left_out;
  const Grounds grounds = grounds_of(bench_, record_, refusals_.guards());
  Covered now{{}, nodes, left_out.bounded, grounds.bounds, left_out.counters, grounds.trusted};
  now.with_handles = sizes.with_handles;
  if (members == Members::plain) {
    if (nodes < kNodes) now.bounded.clear();
    now.bounds.erase("two instances");
    now.bounds.erase(bound_of_containers(left_out));
    now.bounds.insert("one instance");
  }
  for (const Obstacle& one : findings_.obstacles) open.insert(one.what);
  for (const Obstacle& one : refusals_.obstacles()) open.insert(one.what);
  for (const Member* m : called)
    if (m->is_excluded || record_.failures.has_failed(m->method) ||
        bench_.operands.lack(bench_.request.owner, *m, findings_.attached))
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
  if (has_creator && has_user && has_stored && strength(now) > strength(best_))
    best_ = std::move(now);
}

std::set<std::string> PartialClaim::builders() const {
  std::set<std::string> patterns;
  for (const Member* m : building_) patterns.insert(m->pattern);
  return patterns;
}

std::set<std::string> PartialClaim::fillers() const {
  std::set<std::string> patterns;
  const bool has_method = !std::ranges::includes(building_, storing_);
  for (const Member* m : storing_)
    if (!has_method || !building_.contains(m)) patterns.insert(m->pattern);
  return patterns;
}

}  // namespace heapsum::closure
