// SPDX-License-Identifier: Apache-2.0
// Measures one row of a comparison. Each run has a process of its own, and the whole of each limit.
#pragma once

#include <heapsum/apps/compare/compare.hpp>

namespace heapsum::compare {

/// Returns the row as skipped, without a note.
report::ComparisonRow blank_row(const programs::Target& target, const task::Settings& how);

/// The first run that does not finish ends the repetition, and is the result.
report::ComparisonRow measured_row(const programs::Target& target, const task::Settings& how,
                                   std::optional<std::uint32_t> repeat,
                                   const OnProgress& on_progress);

}  // namespace heapsum::compare
