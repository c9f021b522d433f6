// SPDX-License-Identifier: Apache-2.0
// heapsum check, and the steps of it that heapsum view shares.
#pragma once

#include <functional>
#include <ostream>
#include <set>
#include <string>
#include <vector>

#include <heapsum/arguments/arguments.hpp>
#include <heapsum/findings/check.hpp>
#include <heapsum/programs/target.hpp>

#include <heapsum/cli/budget/run_budget.hpp>
#include <heapsum/cli/outputs.hpp>
#include <heapsum/cli/supervisor/last_reports.hpp>

namespace heapsum::cli {

int run_check(const options::Check& options, cluster::Job* job);
LastReports last_reports(const options::Check& options, const AbruptEnd& end);

/// Returns a diagnostic if the options do not fit the kind of program, and otherwise an empty string.
std::string unfit_program(const options::Check& options);
/// Opens the files of the reports, in their order.
Result<std::vector<OutputPtr>, std::string> open_outputs(const options::Check& options);
/// With --keeps and no --assume-method, assumes the checkers of the program. Returns the exit code of an error, or 0.
int find_checkers(options::Check& options);
/// Prints what is wrong with the names in the options. Returns the exit code of an error, or 0.
int resolve_names(programs::TargetList& list, const options::Check& options);

struct Checked {
  report::CheckFindings findings{};
  programs::Targets on_page{};
};
struct CheckRun {
  check::Settings how;  // from settings_within
  cluster::Job* job = nullptr;
  std::set<std::string> baseline{};
  std::string progress_label{};
};
Result<Checked, std::string> check_list(const programs::TargetList& list,
                                        const options::Check& options, CheckRun run);
void write_report(const report::CheckFindings& f, const programs::Targets& targets,
                  const options::Check& options, const options::ReportWish& wish,
                  std::ostream& out);
/// Writes DIR/defect-1.dot and so on. Returns false if a file cannot be written.
bool draw(const report::CheckFindings& f, const std::string& folder);
/// Calls `once` and returns its exit code; with --watch, calls it after each change until a signal comes.
int repeated(const options::Check& options, const std::function<int()>& once);

/// Returns the settings of a check that obeys the budget and hands each defect over. The outputs are open.
check::Settings settings_within(const RunBudget& budget, const options::Check& options);

}  // namespace heapsum::cli
