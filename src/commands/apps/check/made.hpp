// SPDX-License-Identifier: Apache-2.0
// Labels the defects of Java methods, and with --calls searches for the calls that lead to them.
#pragma once

#include <heapsum/apps/check/check.hpp>
#include <heapsum/projects/project.hpp>
#include <heapsum/task/task.hpp>

namespace heapsum::check {

/// Gives each defect the label that it has without a search for calls. There is a target, and it is Java.
void label_all(const programs::Targets& targets, const programs::Project* project,
               report::CheckFindings& findings);

/// The time counts from `begin`. The calls are replayed on `java`, unless it is null. `project` says where the sources are, if
/// the targets are from one.
void tell_what_makes(const programs::Targets& targets, const Settings& settings,
                     task::Clock::time_point begin, jvm::Machine* java,
                     report::CheckFindings& findings, const programs::Project* project = nullptr);

}  // namespace heapsum::check
