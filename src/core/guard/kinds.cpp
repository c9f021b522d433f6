// SPDX-License-Identifier: Apache-2.0
#include <heapsum/guard/trace/kinds.hpp>

#include <algorithm>
#include <iterator>

namespace heapsum::guard {

KindTable::KindTable() {
  set_of({});
  set_of({Kind{}});
}

KindSet KindTable::set_of(std::vector<Kind> kinds) {
  std::ranges::sort(kinds);
  kinds.erase(std::unique(kinds.begin(), kinds.end()), kinds.end());
  const auto [at, is_new] = index_.try_emplace(kinds, static_cast<KindSet>(members_.size()));
  if (is_new) {
    members_.push_back(std::move(kinds));
    results_.emplace_back();
  }
  return at->second;
}

KindSet KindTable::compute(Operation op, KindSet a, std::uint32_t b) {
  std::vector<Kind> kinds;
  const auto out = std::back_inserter(kinds);
  switch (op) {
    case Operation::meet: std::ranges::set_intersection(members_[a], members_[b], out); break;
    case Operation::join: std::ranges::set_union(members_[a], members_[b], out); break;
    case Operation::minus: std::ranges::set_difference(members_[a], members_[b], out); break;
    case Operation::of_class:
      std::ranges::copy_if(members_[a], out, [&](const Kind& k) {
        return k.of == b && (k.is_input() || k.origin == Kind::Origin::constant);
      });
      break;
  }
  const KindSet result = set_of(std::move(kinds));
  std::vector<KindSet>& row = results_[a][static_cast<std::size_t>(op)];
  if (b >= row.size()) row.resize(b + 1, kNotComputed);
  return row[b] = result;
}

}  // namespace heapsum::guard
