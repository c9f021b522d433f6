// SPDX-License-Identifier: Apache-2.0
// heapsum view: the paths of methods and the verdicts about them, on one page.
#include "view.hpp"

#include <optional>
#include <string>
#include <utility>

#include <fmt/format.h>

#include <heapsum/apps/check/check.hpp>
#include <heapsum/apps/testgen/counterexamples.hpp>
#include <heapsum/apps/view/view.hpp>
#include <heapsum/base/files.hpp>
#include <heapsum/programs/project.hpp>
#include <heapsum/report/page.hpp>

#include "../../budget/run_budget.hpp"
#include "../../exit_codes.hpp"
#include "../../interrupt.hpp"
#include "../../outputs.hpp"
#include "../../page.hpp"
#include "../../progress.hpp"
#include "../../supervisor/interim.hpp"
#include "../check.hpp"

namespace heapsum::cli {

namespace {

/// The methods of a class that is named, or of a Java class; else the entry.
Result<programs::Targets, std::string> targets_of(const options::View& options) {
  const double seconds = options.how.how.budget.timeout_seconds;
  if (programs::is_project(options.what))
    return Failure{fmt::format(
        "{}: error: view shows the paths of one file or class\n"
        "  hint: heapsum check --report html=FILE writes a page of a project's verdicts\n",
        options.what.program)};
  const bool is_one = !programs::is_java(options.what.program) && options.of_class.empty();
  if (!is_one) return programs::targets_of(options.what, options.of_class, seconds);
  auto target = programs::read(options.what, seconds);
  if (!target) return Failure{target.error()};
  programs::Targets targets{.file = options.what.program};
  targets.methods.push_back(std::move(target).value());
  return targets;
}

/// The methods share the work, and half of the time that is left.
void add_paths(const programs::Targets& targets, task::Settings how, options::When progress,
               report::Page& page) {
  how.budget.divide_work(targets.methods.size());
  task::Deadline end =
      task::deadline_of(how.budget.timeout_seconds, task::Clock::now() - targets.took);
  if (end) *end -= (*end - task::Clock::now()) / 2;
  task::each_in_its_share(
      targets.methods.size(), 1, end, [&](std::size_t at, task::Deadline share) {
        const programs::Target& target = targets.methods[at];
        task::Task task = task::task_of(target, how).value();
        task.deadline = share;
        Progress line(progress, task::Clock::now(), syntax::entry_name(target.program) + ": ");
        task::Hooks hooks;
        if (line.is_on())
          hooks.on_progress = [&](const explore::Result& so_far) { line.show(so_far); };
        const auto paths = page.paths();
        paths->end(view::explored(task, {}, hooks, *paths));
      });
}

/// A page gets its paths before the verdicts are computed, so that an interrupted run has some.
bool write_views(programs::Targets targets, const options::View& options,
                 const check::Settings& how, const std::vector<OutputPtr>& outputs,
                 cluster::Job* job) {
  std::optional<report::CheckFindings> found;
  const auto findings = [&]() -> const report::CheckFindings& {
    if (found) return *found;
    found = findings_of(targets, options, how, "verdicts: ", job);
    hand_over(*found, Findings::whole);
    return *found;
  };
  note_writing();
  for (std::size_t i = 0; i < outputs.size(); ++i) {
    Output& out = *outputs[i];
    if (options.reports[i].kind == options::ReportKind::html) {
      report::Page page(out.stream(), options.what.program, sources_of(targets));
      task::Settings of_paths = how.how;
      const task::Clock::time_point begin = task::Clock::now();
      add_paths(targets, of_paths, options.progress, page);
      targets.took += task::Clock::now() - begin;
      if (!out.stream()) return out.finish();  // nobody would see the rest
      page.add(findings(), testgen::tests_of_counterexamples(targets, findings().defects));
      page.end();
    } else {
      write_report(findings(), targets, options, options.reports[i], out.stream());
    }
    if (!out.finish()) return false;
  }
  return draw(findings(), options.pictures);
}

int viewed(const options::View& options, cluster::Job* job) {
  if (const std::string why = unfit_program(options); !why.empty()) return complain(why, kBadInput);
  RunBudget budget(options.how.how.budget, job);
  auto targets = targets_of(options);
  if (!targets) return complain(targets.error(), kBadInput);
  if (const std::string why = check::complaint(targets.value(), options.how); !why.empty())
    return complain(why, kUsage);
  const auto outputs = open_outputs(options);
  if (!outputs) return complain(outputs.error(), kUsage);
  const check::Settings how = settings_within(budget, options);
  // Rank 0 explores the paths of the page by itself.
  if (job != nullptr && job->is_helper()) findings_of(targets.value(), options, how, "", job);
  if (!write_views(std::move(targets).value(), options, how, outputs.value(), job)) return kUsage;
  return interrupting_signal() == 0 ? kDone : kSignal + interrupting_signal();
}

}  // namespace

int run_view(const options::View& options, cluster::Job* job) {
  return repeated(options, [&] { return viewed(options, job); });
}

}  // namespace heapsum::cli
