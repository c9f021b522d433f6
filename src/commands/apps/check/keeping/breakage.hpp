// SPDX-License-Identifier: Apache-2.0
// Runs a counterexample of --keeps on the concrete machine, to confirm it and to say what broke.
#pragma once

#include <optional>

#include <heapsum/findings/check.hpp>
#include <heapsum/naming/named_places.hpp>
#include <heapsum/semantics/input_heap.hpp>

namespace heapsum::check {

/// Returns nothing unless the run fails this assertion, or its invariant comes back to a state that it has had.
std::optional<report::Breakage> breakage_of(report::NamedPlaces& places,
                                            const semantics::InputHeap& input,
                                            syntax::ExprId assertion, std::uint64_t most_steps);

/// The entry asserts the invariant of an outer object, and the run reads another field of the receiver.
bool needs_inner_fields(const syntax::Program& program, const semantics::InputHeap& input,
                        std::uint64_t most_steps);

}  // namespace heapsum::check
