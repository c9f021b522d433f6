// SPDX-License-Identifier: Apache-2.0
// heapsum scan: the bugs of a project, as reports, tests and a baseline.
#pragma once

#include <heapsum/arguments/arguments.hpp>

#include <heapsum/cli/supervisor/last_reports.hpp>

namespace heapsum::cli {

int run_scan(const options::Scan& options, cluster::Job* job);
LastReports last_reports(const options::Scan& options, const AbruptEnd& end);

}  // namespace heapsum::cli
