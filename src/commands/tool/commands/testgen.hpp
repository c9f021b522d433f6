// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <heapsum/arguments/arguments.hpp>

#include <heapsum/cli/supervisor/last_reports.hpp>

namespace heapsum::cli {

int run_testgen(const options::Testgen& given);
/// Writes the test files that the worker has handed over last.
LastReports last_reports(const options::Testgen& options, const AbruptEnd& end);

/// heapsum weave: the classes that tests of contracts run. The exit code.
int run_weave(const options::Weave& options);

}  // namespace heapsum::cli
