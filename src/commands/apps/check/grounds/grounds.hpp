// SPDX-License-Identifier: Apache-2.0
// Collects the grounds of a run's verdict from its targets.
#pragma once

#include <heapsum/apps/check/check.hpp>
#include <heapsum/findings/check.hpp>
#include <heapsum/projects/project.hpp>
#include <heapsum/verdict/table.hpp>

namespace heapsum::check {

/// A method is not safe if it is not safe on the objects of a subclass that inherits it. Those are targets of their own.
void include_subclasses(const programs::Targets& targets, std::vector<verdict::Table>& methods);

/// `methods` has the result of each of the targets' methods, in their order.
report::Grounds grounds_of(const programs::Targets& targets, const programs::Project* project,
                           const std::vector<report::MethodCheck>& methods);

/// Adds the trust in separate objects where it is needed, and the helpers of the invariants, which are no entries.
void add_grounds_of_keeps(const programs::TargetList& targets, const Settings& settings,
                          report::CheckFindings& found);

}  // namespace heapsum::check
