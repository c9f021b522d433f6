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
/// Returns a scenario that makes no call, and fails unless the assumed invariants hold of the input.
Scenario test_of_input(const JavaView& view, Scenario scenario);

}  // namespace heapsum::java
