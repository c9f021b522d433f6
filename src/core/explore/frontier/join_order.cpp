// SPDX-License-Identifier: Apache-2.0
#include "frontier/join_order.hpp"

#include <algorithm>
#include <iterator>

namespace heapsum::explore {

namespace {

constexpr int kNeighbours = 15;  // later states that a state is paired with

}  // namespace

JoinOrder::JoinOrder(std::vector<Waiting>& group) : group_(group), offered_(group.size()) {
  for (std::size_t i = 0; i < group.size(); ++i) left_.insert(left_.end(), i);
  for (auto at = left_.begin(); at != left_.end(); ++at) offer_successors(at);
}

std::int64_t JoinOrder::rank(Pair pair) const {
  return -std::int64_t{group_[pair.first].state.path.shared_with(group_[pair.second].state.path)};
}

void JoinOrder::offer_successors(std::set<std::size_t>::const_iterator of) {
  auto other = std::next(of);
  for (int n = 0; n < kNeighbours && other != left_.end(); ++n, ++other) {
    if (std::ranges::count(offered_[*of], *other) > 0) continue;
    offered_[*of].push_back(*other);
    queue_.insert({rank({*of, *other}), {*of, *other}});
  }
}

std::optional<JoinOrder::Pair> JoinOrder::next() {
  while (!queue_.empty()) {
    const auto [was, pair] = queue_.extract(queue_.begin()).value();
    if (left_.contains(pair.first) && left_.contains(pair.second) && rank(pair) == was) return pair;
  }
  return {};
}

void JoinOrder::joined(Pair pair) {
  const auto end = left_.erase(left_.find(pair.second));
  offered_[pair.first].clear();
  for (auto at = std::ranges::prev(left_.find(pair.first), kNeighbours, left_.begin()); at != end;
       ++at) {
    std::erase(offered_[*at], pair.first);
    offer_successors(at);
  }
}

void JoinOrder::drop_joined() {
  std::vector<Waiting> kept;
  kept.reserve(left_.size());
  for (const std::size_t i : left_) kept.push_back(std::move(group_[i]));
  group_ = std::move(kept);
}

}  // namespace heapsum::explore
