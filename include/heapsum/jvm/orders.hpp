// SPDX-License-Identifier: Apache-2.0
// A JVM draws the order of Set.of and Map.of at its start. helper/HeapsumOrder.java chooses one by its number instead, so that luck
// cannot pass a test that depends on the order.
#pragma once

#include <string_view>

namespace heapsum::jvm {

/// No element has the same position in all of the first so many orders.
inline constexpr int kOrders = 4;

/// The main method of this class takes the number of an order, another main class, and the arguments of that.
inline constexpr std::string_view kOrderClass = "HeapsumOrder";
std::string_view order_source();

}  // namespace heapsum::jvm
