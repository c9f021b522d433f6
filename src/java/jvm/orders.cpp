// SPDX-License-Identifier: Apache-2.0
#include <heapsum/jvm/orders.hpp>

#include <algorithm>
#include <cstdlib>
#include <numeric>

namespace heapsum::jvm {

namespace {

constexpr std::int64_t kSalts = std::int64_t{1} << 32, kMostElements = 256;

std::set<std::int64_t> sizes_after(std::string_view prefix, const std::set<std::string>& goals) {
  std::set<std::int64_t> sizes;
  for (const std::string& goal : goals)
    if (goal.starts_with(prefix))
      sizes.insert(std::strtoll(goal.c_str() + prefix.size(), nullptr, 10));
  return sizes;
}

bool are_too_large(const std::set<std::int64_t>& sizes) {
  return std::reduce(sizes.begin(), sizes.end()) > kMostElements;
}

}  // namespace

void IteratedTables::add(const std::set<std::string>& goals) {
  by_calls.merge(sizes_after("iterates ", goals));
  by_initializers.merge(sizes_after("initially iterates ", goals));
}

/// A table has two slots for each element, and the salt selects the first slot in proportion. So the order changes only at the
/// least salt of each slot. A negative number gives HeapsumOrder.java a salt and a direction.
std::optional<std::vector<std::int64_t>> orders_of(const IteratedTables& tables) {
  if (are_too_large(tables.by_calls)) return {};
  std::set<std::int64_t> sizes =
      are_too_large(tables.by_initializers) ? std::set{kMostElements} : tables.by_initializers;
  sizes.insert(tables.by_calls.begin(), tables.by_calls.end());
  std::set<std::int64_t> orders;
  for (const std::int64_t size : sizes)
    for (std::int64_t slot = 0, slots = 2 * size; slot < slots; ++slot) {
      const std::int64_t salt = (slot * kSalts + slots - 1) / slots;
      orders.insert({~(2 * salt), ~(2 * salt + 1)});
    }
  return std::vector(orders.begin(), orders.end());
}

}  // namespace heapsum::jvm
