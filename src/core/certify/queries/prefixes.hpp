// SPDX-License-Identifier: Apache-2.0
// Sequences of formulas as a tree, so that paths name a common beginning by one number.
#pragma once

#include "term_table.hpp"

namespace heapsum::certify {

/// 0 is the empty sequence.
using Prefix = std::uint32_t;

class Prefixes {
 public:
  static std::uint64_t key(Prefix p, Term t) { return (std::uint64_t{p} << 32U) | t; }

  Prefix extended(Prefix p, Term t) {
    const auto [at, is_new] = numbers_.try_emplace(key(p, t), static_cast<Prefix>(links_.size()));
    if (is_new) links_.emplace_back(p, t);
    return at->second;
  }

  [[nodiscard]] Prefix size() const { return static_cast<Prefix>(links_.size()); }
  [[nodiscard]] Prefix parent(Prefix p) const { return links_[p].first; }
  [[nodiscard]] Term last(Prefix p) const { return links_[p].second; }

  [[nodiscard]] std::vector<Term> formulas(Prefix p) const {
    std::vector<Term> all;
    for (; p != 0; p = links_[p].first) all.push_back(links_[p].second);
    return {all.rbegin(), all.rend()};
  }

 private:
  std::vector<std::pair<Prefix, Term>> links_{{0, kTrue}};
  std::unordered_map<std::uint64_t, Prefix> numbers_;
};

}  // namespace heapsum::certify
