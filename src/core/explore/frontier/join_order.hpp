// SPDX-License-Identifier: Apache-2.0
// The order in which pairs of states at one merge point are tried: those whose paths share the most come first. Only states
// that arrived close to each other are paired, so n states take O(n log n) time.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include <heapsum/explore/frontier.hpp>

namespace heapsum::explore {

class JoinOrder {
 public:
  using Pair = std::pair<std::size_t, std::size_t>;  // indices into the group, the lesser first

  explicit JoinOrder(std::vector<Waiting>& group);

  /// A pair comes again only after one of its states has changed.
  std::optional<Pair> next();
  /// The first state of the pair stands for both now.
  void joined(Pair pair);
  /// Removes the second states of these pairs from the group. It is the last call.
  void drop_joined();

 private:
  void offer_successors(std::set<std::size_t>::const_iterator of);
  [[nodiscard]] std::int64_t rank(Pair pair) const;

  std::vector<Waiting>& group_;
  std::set<std::size_t> left_{};
  std::set<std::pair<std::int64_t, Pair>> queue_{};  // by rank
  std::vector<std::vector<std::size_t>> offered_;    // the second states for each first one
};

}  // namespace heapsum::explore
