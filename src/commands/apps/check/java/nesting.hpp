// SPDX-License-Identifier: Apache-2.0
// The constraint that the input has no collection inside itself, and shares none that its owner never hands out.
#pragma once

#include <optional>

#include <heapsum/java/view.hpp>
#include <heapsum/semantics/machine.hpp>

namespace heapsum::check {

/// Restricts a path with deferred sets to such inputs, so that only the program can close a cycle. Returns nothing if the path has
/// no such input, or if it writes no reference.
std::optional<semantics::Config> without_forged_nesting(const java::JavaView& view,
                                                        const semantics::Machine& machine,
                                                        semantics::Config cut);

}  // namespace heapsum::check
