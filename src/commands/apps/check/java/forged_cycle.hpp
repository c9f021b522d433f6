// SPDX-License-Identifier: Apache-2.0
// The JDK's hashCode, equals and toString overflow the stack on a collection that contains itself. That is a defect of the program
// that builds such a collection, and not of each method that could be given one.
#pragma once

#include <optional>

#include <heapsum/guard/oracle.hpp>
#include <heapsum/java/view.hpp>
#include <heapsum/semantics/config.hpp>
#include <heapsum/semantics/input_heap.hpp>

namespace heapsum::check {

/// Restricts a path with deferred sets to the inputs whose collections fit the type arguments of their fields. Returns nothing
/// if it has no such input.
std::optional<semantics::Config> within_type_arguments(const java::JavaView& view,
                                                       guard::Oracle& solver,
                                                       semantics::Config cut);

/// `cut` was cut in a recursion, and `input` takes its path. Returns true if only a library recurses, and the input has a collection
/// that contains itself although the program never puts it there, or shares one that the program never hands out. It also returns
/// true, for any recursion, if the contents of a collection contradict the type arguments of its field.
bool has_forged_cycle(const java::JavaView& view, const semantics::Config& cut,
                      const semantics::InputHeap& input);

}  // namespace heapsum::check
