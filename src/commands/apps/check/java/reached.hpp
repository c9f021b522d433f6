// SPDX-License-Identifier: Apache-2.0
// Joins the defects of paths with the bugs that calls reach, and applies --fail-on and the baseline.
#pragma once

#include <heapsum/apps/check/brief_scans.hpp>
#include <heapsum/apps/check/check.hpp>

#include "attempt/checked_method.hpp"
#include "targets/supply.hpp"

namespace heapsum::check {

/// Returns the method as its callers name it.
programs::Entry entry_at(const Supply& supply, std::size_t method);

/// Labels the defect as a bug if the calls so far have reached it.
void label_reached(const BriefScans& scans, report::Defect& defect);

/// Seeded calls are a second opinion.
bool are_calls_an_opinion(const Settings& settings);
/// No word of --property stands for an endless loop, so that option leaves them out.
bool counts_endless_loops(const Settings& settings);
/// Returns the bugs that count as counterexamples of the method.
std::vector<report::Defect> failures_by_calls(const Supply& supply, std::size_t method,
                                              const Settings& settings);

/// Labels the defects that calls reach as bugs, and adds the bugs that no path has found. The defects have their labels.
void add_reached(const Supply& supply, const Settings& settings,
                 std::vector<CheckedMethod>& checked);

/// Marks the defects that are not to fail the check.
void mark_excused(const Settings& settings, const std::vector<report::Defect*>& defects);

/// Calls make the method fail, and a brief attempt lists all its properties.
bool may_be_decided_by_calls(const Supply& supply, std::size_t method, const Settings& settings);

}  // namespace heapsum::check
