// SPDX-License-Identifier: Apache-2.0
// A JVM draws the order of Set.of and Map.of at its start. helper/HeapsumOrder.java chooses one by its number instead, so that luck
// cannot pass a test that depends on the order.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace heapsum::jvm {

/// No element has the same position in all of the first so many orders.
inline constexpr int kOrders = 4;

/// The sizes of the sets and maps that runs have iterated in such an order.
struct IteratedTables {
  std::set<std::int64_t> by_calls{}, by_initializers{};

  /// Adds those of a run with these goals (fuzzer.hpp).
  void add(const std::set<std::string>& goals);
};

/// Returns one order for each way in which a JVM can iterate over the tables, or nothing if calls iterate over too many elements.
/// An initializer concerns every test of its class, so its tables get evenly spread orders if they have too many.
std::optional<std::vector<std::int64_t>> orders_of(const IteratedTables& tables);

/// The main method of this class takes the number of an order, another main class, and the arguments of that.
inline constexpr std::string_view kOrderClass = "HeapsumOrder";
std::string_view order_source();

}  // namespace heapsum::jvm
