// SPDX-License-Identifier: Apache-2.0
// heapsum check: every method of a class, one verdict, as many reports as are wished for.
#include "check.hpp"

#include <algorithm>
#include <cstdio>
#include <memory>
#include <mutex>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include <heapsum/apps/check/check.hpp>
#include <heapsum/apps/check/invariants.hpp>
#include <heapsum/apps/check/unkept.hpp>
#include <heapsum/apps/testgen/counterexamples.hpp>
#include <heapsum/base/files.hpp>
#include <heapsum/base/text_file.hpp>
#include <heapsum/jvm/time_limits.hpp>
#include <heapsum/projects/checker.hpp>
#include <heapsum/report/writers.hpp>

#include <heapsum/cli/budget/run_budget.hpp>
#include <heapsum/cli/colours.hpp>
#include <heapsum/cli/exit_codes.hpp>
#include <heapsum/cli/interrupt.hpp>
#include <heapsum/cli/outputs.hpp>
#include <heapsum/cli/progress.hpp>
#include "../baseline.hpp"
#include "../interim.hpp"
#include "../page.hpp"
#include "../watch.hpp"

namespace heapsum::cli {

using report::CheckFindings;
using report::Verdict;

void write_report(const CheckFindings& f, const programs::Targets& targets,
                  const options::Check& options, const options::ReportWish& wish,
                  std::ostream& out) {
  switch (wish.kind) {
    case options::ReportKind::text:
      return report::write_text(f,
                                {.color = in_color(options.color, wish.file),
                                 .trace = options.show_trace,
                                 .verbose = options.verbose,
                                 .is_whole = options.labels.is_show_given},
                                out);
    case options::ReportKind::json: return report::write_json(f, out);
    case options::ReportKind::sarif: return report::write_sarif(f, noting_signal(out));
    case options::ReportKind::junit_xml: return report::write_junit_xml(f, out);
    case options::ReportKind::html: {
      const auto tests = testgen::tests_of_counterexamples(targets, f.defects);
      report::Page page(out, f.file, sources_of(targets));
      report::add_to(page, f, tests);
      return page.end();
    }
  }
}

Result<std::vector<OutputPtr>, std::string> open_outputs(const options::Check& options) {
  std::vector<OutputPtr> all;
  std::vector<std::string> inputs = options.what.more;
  inputs.insert(inputs.end(), {options.what.program, options.labels.baseline});
  for (const options::ReportWish& wish : options.reports) {
    auto output = open_output(wish.file, inputs);
    if (!output) return Failure{output.error()};
    all.push_back(std::move(output).value());
  }
  if (options.pictures.empty()) return all;
  if (const std::string why = obstacle_to_folder(options.pictures); !why.empty())
    return Failure{why};
  return all;
}

bool draw(const CheckFindings& f, const std::string& folder) {
  if (folder.empty()) return true;
  for (std::size_t i = 0; i < f.defects.size(); ++i) {
    const report::Defect& d = f.defects[i];
    report::PathFinding path;
    path.number = i + 1;
    path.outcome = d.kind;
    path.where = d.where;
    path.heap = d.kept.breakage ? d.kept.breakage->picture : d.heap;
    const auto opened = open_output(fmt::format("{}/defect-{}.dot", folder, i + 1), {});
    if (!opened) return complain(opened.error(), kDone) != kDone;
    Output& out = *opened.value();
    const auto writer = report::make_dot_writer(out.stream());
    writer->path(path);
    writer->end({});
    if (!out.finish()) return false;
  }
  return true;
}

std::string unfit_program(const options::Check& options) {
  if (!options.find_invariants) return {};
  if (!has_extension(options.what.program, ".java") || programs::is_project(options.what))
    return fmt::format("{}: error: --find-invariants needs a Java source file\n",
                       options.what.program);
  return {};
}

namespace {

std::string announcement(const report::Defect& d) {
  return fmt::format("found: {}: {} in {}", report::shown(d.where), word(d.kind), d.entry);
}

/// Shows the progress of a check, and its defects as they come.
class CheckProgress {
 public:
  CheckProgress(const options::Check& options, const std::string& label, check::Settings& how)
      : line_(options.progress, task::Clock::now(), label) {
    if (!line_.is_on()) return;
    how.on_progress = [this](const task::Progress& so_far) {
      const std::lock_guard lock(mutex_);
      line_.show(so_far);
    };
    how.on_defect = [this](const report::Defect& d) {
      const std::lock_guard lock(mutex_);
      line_.note(announcement(d));
    };
  }

 private:
  Progress line_;
  std::mutex mutex_;
};

std::vector<check::Again> assumptions_for(const programs::TargetList& list,
                                          const options::Check& options,
                                          const check::Settings& how) {
  if (!options.find_invariants) return {};
  return check::with_found_invariants(options.what, options.of_class, list, how);
}

}  // namespace

check::Settings settings_within(const RunBudget& budget, const options::Check& options) {
  check::Settings how = options.how;
  budget.attach(how.how.budget);
  how.how.shares_choices = true;
  how.on_interim = [](const CheckFindings& found) { hand_over(found, Findings::interim); };
  CheckFindings nothing;
  nothing.file = options.what.program;
  how.on_interim(nothing);
  return how;
}

int find_checkers(options::Check& options) {
  if (!options.what.keeps || !options.what.assumed.empty()) return kDone;
  auto found = programs::found_checkers(options.what, options.of_class,
                                        options.how.how.budget.timeout_seconds);
  if (!found) return complain(found.error(), kBadInput);
  options.what.assumed = std::move(found).value();
  options.how.has_found_checkers = true;
  return kDone;
}

int resolve_names(programs::TargetList& list, const options::Check& options) {
  const check::Complaints wrong = check::complaints(list, options.what, options.how);
  if (!wrong.of_program.empty()) return complain(wrong.of_program, kBadInput);
  if (!wrong.of_settings.empty()) return complain(wrong.of_settings, kUsage);
  return wrong.warnings.empty() ? kDone : complain(wrong.warnings, kDone);
}

Result<Checked, std::string> check_list(const programs::TargetList& list,
                                        const options::Check& options, CheckRun run) {
  check::Settings& how = run.how;
  const scan::Settings of_scans{.budget = how.how.budget,
                                .jobs = how.how.jobs,
                                .trust = how.trust,
                                .baseline = run.baseline,
                                .is_careful = how.has_built_inputs};
  const auto scans = list.project ? scan::brief_scans_of(list, of_scans) : nullptr;
  how.scans = scans.get();
  CheckProgress progress(options, run.progress_label, how);
  const bool has_page = std::ranges::count(options.reports, options::ReportKind::html,
                                           &options::ReportWish::kind) > 0;
  programs::Targets on_page;
  // A counterexample of a stale class would otherwise be read before its explanation.
  if (list.project)
    for (const programs::LeftOut& c : list.project->unreadable())
      fmt::print(stderr, "heapsum: warning: the check does not cover {}: {}\n", c.entry, c.why);
  auto found = check::judged(list, how, assumptions_for(list, options, how), run.job,
                             has_page ? &on_page : nullptr);
  if (!found) return Failure{found.error()};
  Checked all{std::move(found).value(), std::move(on_page)};
  if (how.has_found_checkers) all.findings.found_checkers = options.what.assumed;
  return all;
}

namespace {

/// All that can be written. False, with the complaints printed, where some cannot.
bool write_reports(const CheckFindings& f, const programs::Targets& targets,
                   const options::Check& options, const std::vector<OutputPtr>& outputs) {
  bool all = true;
  for (std::size_t i = 0; i < outputs.size(); ++i) {
    const auto write = [&] {
      write_report(f, targets, options, options.reports[i], outputs[i]->stream());
      return "";
    };
    all &= try_writing(write) && outputs[i]->finish();
  }
  return all;
}

int exit_code(Verdict verdict) {
  if (interrupting_signal() != 0) return kSignal + interrupting_signal();
  if (verdict == Verdict::safe || verdict == Verdict::within_bounds) return kDone;
  return verdict == Verdict::violation ? kFound : kInconclusive;
}

/// An interrupted check leaves the old baseline. Returns the exit code.
int record_defects(const CheckFindings& findings, const options::Labels& labels, Output& out) {
  if (interrupting_signal() != 0) return kSignal + interrupting_signal();
  report::ScanFindings all;
  for (const report::Defect& d : findings.defects)
    all.findings.push_back({.defect = d, .is_known = d.is_known});
  report::write_baseline(all, {labels.shown}, out.stream());
  return out.finish() ? kDone : kUsage;
}

CheckFindings listed(CheckFindings findings, const options::Labels& labels) {
  std::erase_if(findings.defects, [&](const report::Defect& d) {
    return d.is_known || (d.label && !labels.shown.contains(*d.label));
  });
  return findings;
}

struct CheckOutputs {
  std::vector<OutputPtr> reports;
  OutputPtr baseline;
};

Result<CheckOutputs, std::string> open_with_baseline(const options::Check& options) {
  auto reports = open_outputs(options);
  if (!reports) return Failure{reports.error()};
  auto baseline = open_new_baseline(options.labels);
  if (!baseline) return Failure{baseline.error()};
  return CheckOutputs{std::move(reports).value(), std::move(baseline).value()};
}

/// Writes all outputs, and returns the exit code.
int concluded(CheckFindings found, const programs::Targets& targets, const options::Check& options,
              const CheckOutputs& outputs) {
  found.time_limits = jvm::take_cuts();
  hand_over(found, Findings::whole);
  note_writing();
  const CheckFindings findings = listed(found, options.labels);
  const bool are_written = write_reports(findings, targets, options, outputs.reports);
  const bool are_drawn = draw(findings, options.pictures);
  const bool is_whole = are_written && are_drawn;
  if (is_whole && !options.labels.new_baseline.empty())
    return record_defects(found, options.labels, *outputs.baseline);
  return is_whole || findings.gate() == Verdict::violation ? exit_code(findings.gate()) : kUsage;
}

/// --class and --entry select laws as --include does. Contracts play no part.
int laws_checked(const options::Check& options, const std::set<std::string>& known,
                 RunBudget& budget, cluster::Job* job) {
  programs::Wanted what = options.what;
  java_options(what).jml.reset();
  if (!options.of_class.empty()) java_options(what).include = {options.of_class};
  if (const std::string entry = std::exchange(what.entry, {}); !entry.empty())
    java_options(what).include = {entry.substr(0, entry.find('('))};
  const auto project = programs::Project::open(what, "", options.how.how.budget.timeout_seconds);
  if (!project) return complain(project.error(), kBadInput);
  const auto outputs = open_with_baseline(options);
  if (!outputs) return complain(outputs.error(), kUsage);
  const auto found =
      scan::laws_checked(*project.value(), settings_within(budget, options), known, job);
  if (!found) return complain(found.error(), kBadInput);
  budget.end_watch();
  return concluded(found.value(),
                   {.java = project.value()->subject(project.value()->files().at(0))}, options,
                   outputs.value());
}

/// Some method may make two objects share a part. A selection may have left it out, and then a check of all methods tells.
bool breaks_separation(const CheckFindings& found, options::Check options,
                       const RunBudget& budget) {
  if (std::ranges::any_of(found.methods, &report::MethodCheck::breaks_separation)) return true;
  if (!options.how.is_selection) return false;
  if (!programs::may_be_java(options.what.program)) {
    options.of_class = found.methods.front().entry.substr(0, found.methods.front().entry.find('.'));
  } else {
    options.of_class.clear();
    java_options(options.what).include = java_options(options.what).exclude = {};
    java_options(options.what).all_classes = true;
  }
  options.what.entry.clear();
  const auto all = programs::list_targets(options.what, options.of_class,
                                          options.how.how.budget.timeout_seconds);
  if (!all) return true;
  check::Settings how = settings_within(budget, options);
  how.on_interim = {};
  const auto whole = check_list(all.value(), options, {how, nullptr, {}});
  return !whole || std::ranges::any_of(whole.value().findings.methods,
                                       &report::MethodCheck::breaks_separation);
}

/// Once.
int checked(options::Check options, cluster::Job* job) {
  if (const std::string why = unfit_program(options); !why.empty()) return complain(why, kBadInput);
  const options::Labels& labels = options.labels;
  const auto known =
      labels.baseline.empty() ? std::set<std::string>() : report::read_baseline(labels.baseline);
  if (!known) return complain(known.error(), kBadInput);
  RunBudget budget(options.how.how.budget, job);
  if (options.checks_laws) return laws_checked(options, known.value(), budget, job);
  if (const int wrong = find_checkers(options); wrong != kDone) return wrong;
  auto read = programs::list_targets(options.what, options.of_class,
                                     options.how.how.budget.timeout_seconds);
  if (!read) return complain(read.error(), kBadInput);
  programs::TargetList list = std::move(read).value();
  if (const int wrong = resolve_names(list, options); wrong != kDone) return wrong;
  const auto outputs = open_with_baseline(options);
  if (!outputs) return complain(outputs.error(), kUsage);
  const task::Clock::time_point begin = task::Clock::now() - list.took;
  auto found = check_list(list, options, {settings_within(budget, options), job, known.value()});
  for (options::Check next = options; found && next.what.keeps;) {
    const CheckFindings& so_far = found.value().findings;
    if (!check::add_unkept(so_far, next.what.keeps->unkept)) {
      if (std::ranges::none_of(so_far.methods, &report::MethodCheck::assumes_separation) ||
          !breaks_separation(so_far, next, budget))
        break;
      next.how.assumes_separation = false;
    }
    read =
        programs::list_targets(next.what, options.of_class, options.how.how.budget.timeout_seconds);
    if (!read) return complain(read.error(), kBadInput);
    list = std::move(read).value();
    list.took = task::Clock::now() - begin;
    found = check_list(list, options, {settings_within(budget, next), nullptr, known.value()});
  }
  if (!found) return complain(found.error(), kBadInput);
  budget.end_watch();
  return concluded(found.value().findings, found.value().on_page, options, outputs.value());
}

}  // namespace

/// The lines on standard error tell an editor that a check begins and ends.
int repeated(const options::Check& options, const std::function<int()>& once) {
  catch_interrupts();
  if (!options.watch) return once();
  Watch watch(options.what);
  do {
    fmt::print(stderr, "heapsum: checking {}\n", options.what.program);
    once();
    withdraw_findings();
    std::fflush(stdout);
    fmt::print(stderr, "heapsum: waiting for a change of {}\n", options.what.program);
  } while (watch.wait());
  return kSignal + interrupting_signal();
}

/// A page has neither the source nor tests, since the supervisor has not read the program.
LastReports last_reports(const options::Check& options, const AbruptEnd& end) {
  const auto found =
      std::make_shared<const CheckFindings>(listed(check_findings_of(end), options.labels));
  LastReports last{.fails_build =
                       found->gate() == Verdict::violation && options.labels.new_baseline.empty()};
  for (const options::ReportWish& wish : options.reports)
    last.reports.push_back({wish.file, [found, &options, &wish](std::ostream& out) {
                              write_report(*found, {}, options, wish, out);
                            }});
  return last;
}

int run_check(const options::Check& options, cluster::Job* job) {
  return repeated(options, [&] { return checked(options, job); });
}

}  // namespace heapsum::cli
