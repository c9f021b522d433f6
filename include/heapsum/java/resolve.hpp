// SPDX-License-Identifier: Apache-2.0
// Turns the machine's concrete heaps into Java values.
#pragma once

#include <heapsum/java/scenario.hpp>
#include <heapsum/java/view.hpp>
#include <heapsum/semantics/input_heap.hpp>

namespace heapsum::java {

Value value_of(const semantics::InputValue& value, classfile::TypeKind kind);
Heap heap_of(const JavaView& view, const semantics::InputHeap& heap);
/// Returns the call of the program's entry on the input. The caller fills in the outcome.
Scenario scenario_of(const JavaView& view, const semantics::InputHeap& input);
/// Returns the user's invariants that the entry assumes.
std::vector<KeptInvariant> assumed_invariants(const JavaView& view);

}  // namespace heapsum::java
