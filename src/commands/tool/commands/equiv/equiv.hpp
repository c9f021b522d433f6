// SPDX-License-Identifier: Apache-2.0
// heapsum equiv: two versions, one verdict.
#pragma once

#include <heapsum/arguments/equiv.hpp>

#include <heapsum/cli/supervisor/last_reports.hpp>

namespace heapsum::cli {

/// Returns the exit code.
int run_equiv(const options::Equiv& options, cluster::Job* job);
LastReports last_reports(const options::Equiv& options, const AbruptEnd& end);

}  // namespace heapsum::cli
