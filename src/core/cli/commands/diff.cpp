// SPDX-License-Identifier: Apache-2.0
// heapsum diff: two policies on one program, step by step.
#include "diff.hpp"

#include <sstream>

#include <fmt/format.h>

#include <heapsum/apps/diff/diff.hpp>
#include <heapsum/base/files.hpp>
#include <heapsum/task/linking.hpp>

#include <heapsum/cli/budget/run_budget.hpp>
#include <heapsum/cli/exit_codes.hpp>
#include <heapsum/cli/interrupt.hpp>
#include <heapsum/cli/output_kinds.hpp>
#include <heapsum/cli/outputs.hpp>
#include <heapsum/cli/progress.hpp>

namespace heapsum::cli {

namespace {

/// Writes the reports, and returns the exit code.
int report_diff(const auto& findings, const options::Diff& options,
                const OpenReports<options::Format>& reports) {
  for (const auto& to : reports) {
    if (to.kind == options::Format::json)
      write_json(findings, to.out->stream());
    else if (!options.quiet || !is_printed_text(to))
      write_text(findings, to.out->stream());
  }
  const bool disagrees = findings.verdict == report::kDisagreement;
  if (!finish_all(reports) && !disagrees) return kUsage;
  if (interrupting_signal() != 0) return kSignal + interrupting_signal();
  if (disagrees) return kFound;
  return report::is_related(findings.verdict) ? kDone : kInconclusive;
}

/// The queries prove nothing unless the run has written them all, so the file says how it ended.
bool finish_certificate(const report::DiffFindings& findings, Output& file) {
  std::stringstream text;
  text << "verdict " << findings.verdict << '\n';
  write_text(findings, text);
  for (std::string line; std::getline(text, line);) file.stream() << "; " << line << '\n';
  return file.finish();
}

int diff_program(const options::Diff& options, diff::Settings how, RunBudget& budget) {
  const auto target = task::read_for(options.what, how.how);
  if (!target) return complain(target.error(), kBadInput);
  if (const auto bounds = task::bounds_of(how.how, target.value().program); !bounds)
    return complain(bounds.error(), kUsage);
  if (how.how.invariant == task::Invariant::unfold) {
    const task::Task task = task::task_of(target.value(), how.how).value();
    if (!task.unfolded)
      return complain(fmt::format("heapsum: error: --invariant unfold does not apply, because {}\n "
                                  " hint: without it, diff runs the invariant\n",
                                  task.why_not_unfolded),
                      kUsage);
  }
  const auto opened = open_reports(options, {options.what.program});
  if (!opened) return complain(opened.error(), kUsage);
  OutputPtr certificate;
  if (!options.certificate.empty()) {
    auto file = open_output(options.certificate, {options.what.program}, certificate_output());
    if (!file) return complain(file.error(), kUsage);
    certificate = std::move(file).value();
    how.certificate = &certificate->stream();
  }
  Progress progress(options.progress, task::Clock::now(), "");
  if (progress.is_on())
    how.on_progress = [&](std::uint64_t done) {
      how.certifies ? progress.show_state(fmt::format("{} paths checked", done))
                    : progress.show_pairs(done);
    };
  const report::DiffFindings findings = diff::compared(target.value(), how);
  budget.end_watch();
  progress.erase();
  const bool is_written = !certificate || finish_certificate(findings, *certificate);
  const int code = report_diff(findings, options, opened.value());
  return is_written || code == kFound ? code : kUsage;
}

/// A failure is printed, and changes no exit code: the reports have the program too.
void write_counterexample(const report::RandomDiffFindings::Counterexample& found) {
  const auto file = open_output(found.findings.file, {}, disagreement_output());
  if (!file) {
    complain(file.error(), kFound);
    return;
  }
  file.value()->stream() << found.program;
  static_cast<void>(file.value()->finish());
}

int diff_series(const options::Diff& options, const diff::Settings& how, RunBudget& budget) {
  const auto opened = open_reports(options, {});
  if (!opened) return complain(opened.error(), kUsage);
  Progress progress(options.progress, task::Clock::now(), "");
  diff::Series series = options.series;
  series.on_progress = [&](const std::string& state) { progress.show_state(state); };
  const report::RandomDiffFindings findings = diff::compared(series, how);
  budget.end_watch();
  progress.erase();
  if (findings.counterexample) write_counterexample(*findings.counterexample);
  return report_diff(findings, options, opened.value());
}

}  // namespace

int run_diff(const options::Diff& options) {
  catch_interrupts();
  if (const std::string why = diff::complaint(options.how); !why.empty())
    return complain("heapsum: error: " + why, kUsage);
  diff::Settings how = options.how;
  task::Budget of_run = how.how.budget;
  if (options.series.count > 0) of_run.max_work.reset();  // each program has its own
  RunBudget budget(of_run);
  budget.attach(how.how.budget);
  how.how.shares_choices = true;
  return options.series.count > 0 ? diff_series(options, how, budget)
                                  : diff_program(options, how, budget);
}

}  // namespace heapsum::cli
