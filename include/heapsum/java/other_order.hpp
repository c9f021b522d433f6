// SPDX-License-Identifier: Apache-2.0
// Tells whether a run gives hash tables an iteration order that need not be this JDK's (HeapsumOrder.java, decision 20).
#pragma once

#include <string_view>

#include <heapsum/semantics/config.hpp>
#include <heapsum/semantics/input_heap.hpp>

namespace heapsum::java {

inline constexpr std::string_view kNeedsOtherOrder =
    "it depends on the iteration order of a hash table, which the JDK does not promise";

bool has_other_order(const syntax::Program& program, const semantics::InputHeap& input);

/// Returns true if all inputs of the state have such an order.
bool has_other_order(const syntax::Program& program, const semantics::Config& state);

bool has_open_order(const syntax::Program& program);

/// Leaves only this JDK's order, for a command that describes what a JVM does.
void keep_real_order(syntax::Program& program);

}  // namespace heapsum::java
