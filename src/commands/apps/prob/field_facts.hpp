// SPDX-License-Identifier: Apache-2.0
// A Java program assumes the inferred facts about fields of its whole input. That enumerates all objects with such fields, which
// is not always possible. The facts then hold only of the fields that a run reads, and a note says so.
#pragma once

#include <optional>

#include <heapsum/apps/prob/prob.hpp>

namespace heapsum::prob {

/// Returns the target without that assumption, or nothing if it can stay.
std::optional<programs::Target> with_affordable_facts(const programs::Target& target,
                                                      const Settings& settings);

/// True for a result of `with_affordable_facts`.
bool assumes_facts_only_at_reads(const programs::Target& target);

}  // namespace heapsum::prob
