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
#include <heapsum/projects/project.hpp>
#include <heapsum/report/page.hpp>

#include <heapsum/cli/budget/run_budget.hpp>
#include <heapsum/cli/exit_codes.hpp>
#include <heapsum/cli/interrupt.hpp>
#include <heapsum/cli/outputs.hpp>
#include <heapsum/cli/progress.hpp>
#include "../../interim.hpp"
#include "../../page.hpp"
#include "../check.hpp"

namespace heapsum::cli {

namespace {

/// The methods that `check` would start in. A Javalite program with no class or entry named has only its own entry.
Result<programs::TargetList, std::string> targets_of(const options::View& options) {
  const double seconds = options.how.how.budget.timeout_seconds;
  if (programs::is_project(options.what))
    return Failure{fmt::format(
        "{}: error: view shows the paths of one file or class\n"
        "  hint: heapsum check --report html=FILE writes a page of a project's verdicts\n",
        options.what.program)};
  const bool is_one = !programs::is_java(options.what.program) && options.of_class.empty() &&
                      options.what.entry.empty();
  if (!is_one) return programs::list_targets(options.what, options.of_class, seconds);
  auto target = programs::read(options.what, seconds);
  if (!target) return Failure{target.error()};
  return programs::list_of_entry(std::move(target).value());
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
int write_views(programs::TargetList list, const programs::Targets& targets,
                const options::View& options, const CheckRun& run,
                const std::vector<OutputPtr>& outputs) {
  std::optional<Checked> found;
  note_writing();
  for (std::size_t i = 0; i < outputs.size(); ++i) {
    Output& out = *outputs[i];
    std::optional<report::Page> page;
    if (options.reports[i].kind == options::ReportKind::html) {
      page.emplace(out.stream(), options.what.program, sources_of(targets));
      const task::Clock::time_point begin = task::Clock::now();
      add_paths(targets, run.how.how, options.progress, *page);
      list.took += task::Clock::now() - begin;
      if (!out.stream()) return out.finish() ? kDone : kUsage;  // nobody would see the rest
    }
    if (!found) {
      auto checked = check_list(list, options, run);
      if (!checked) return complain(checked.error(), kBadInput);
      found = std::move(checked).value();
      hand_over(found->findings, Findings::whole);
    }
    if (page) {
      report::add_to(*page, found->findings,
                     testgen::tests_of_counterexamples(found->on_page, found->findings.defects));
      page->end();
    } else {
      write_report(found->findings, targets, options, options.reports[i], out.stream());
    }
    if (!out.finish()) return kUsage;
  }
  return !found || draw(found->findings, options.pictures) ? kDone : kUsage;
}

int viewed(options::View options, cluster::Job* job) {
  if (const std::string why = unfit_program(options); !why.empty()) return complain(why, kBadInput);
  RunBudget budget(options.how.how.budget, job);
  if (const int wrong = find_checkers(options); wrong != kDone) return wrong;
  auto read = targets_of(options);
  if (!read) return complain(read.error(), kBadInput);
  programs::TargetList list = std::move(read).value();
  if (const int wrong = resolve_names(list, options); wrong != kDone) return wrong;
  const auto targets =
      programs::all_targets(list, options.what, options.how.how.budget.timeout_seconds);
  if (!targets) return complain(targets.error(), kBadInput);
  list.took = targets.value().took;
  for (const programs::Target& target : targets.value().methods)
    if (const auto bounds = task::bounds_of(options.how.how, target.program); !bounds)
      return complain(bounds.error(), kUsage);
  const auto outputs = open_outputs(options);
  if (!outputs) return complain(outputs.error(), kUsage);
  const CheckRun run{settings_within(budget, options), job, {}, "verdicts: "};
  // Rank 0 explores the paths of the page by itself.
  if (job != nullptr && job->is_helper()) static_cast<void>(check_list(list, options, run));
  const int written = write_views(std::move(list), targets.value(), options, run, outputs.value());
  return written != kDone || interrupting_signal() == 0 ? written : kSignal + interrupting_signal();
}

}  // namespace

int run_view(const options::View& options, cluster::Job* job) {
  return repeated(options, [&] { return viewed(options, job); });
}

}  // namespace heapsum::cli
