// SPDX-License-Identifier: Apache-2.0
// Collects the grounds of a run's verdict from its targets.
#pragma once

#include <heapsum/programs/target.hpp>
#include <heapsum/report/check.hpp>

namespace heapsum::check {

/// `methods` has the result of each of the targets' methods, in their order.
report::Grounds grounds_of(const programs::Targets& targets,
                           const std::vector<report::MethodCheck>& methods);

}  // namespace heapsum::check
