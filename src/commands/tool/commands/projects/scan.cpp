// SPDX-License-Identifier: Apache-2.0
#include "scan.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include <fmt/format.h>

#include <heapsum/apps/scan/scan.hpp>
#include <heapsum/jvm/time_limits.hpp>
#include <heapsum/programs/build_files.hpp>
#include <heapsum/projects/build_sources.hpp>

#include <heapsum/cli/budget/run_budget.hpp>
#include <heapsum/cli/colours.hpp>
#include <heapsum/cli/exit_codes.hpp>
#include <heapsum/cli/interrupt.hpp>
#include <heapsum/cli/outputs.hpp>
#include <heapsum/cli/progress.hpp>
#include "../../baseline.hpp"
#include "../../interim.hpp"

namespace heapsum::cli {

namespace {

using options::ScanFormat;

report::ScanFindings scan_with_progress(const programs::Project& project, scan::Settings how,
                                        options::When when, task::Clock::time_point begin,
                                        cluster::Job* job, RunBudget& budget) {
  budget.attach(how.budget);
  Progress progress(when, begin, "");
  if (progress.is_on()) {
    how.on_progress = [&](const task::Progress& so_far) { progress.show(so_far); };
    how.on_bug = [&](const report::Defect& d) {
      progress.note(fmt::format("found: {}: {} in {}", report::shown(d.where), title(d), d.entry));
    };
  }
  how.on_interim = [](const report::ScanFindings& found) { hand_over(found, Findings::interim); };
  how.on_interim({.file = project.wanted().program});
  return scan::scanned(project, how, begin, job);
}

void write_scan_report(const report::ScanFindings& found, const options::Scan& options,
                       const options::Report<ScanFormat>& to, std::ostream& out) {
  const report::ScanStyle style{options.labels.shown, in_color(options.color, to.file),
                                options.verbose};
  if (options.quiet && is_printed_text(to)) return;
  switch (to.kind) {
    case ScanFormat::text: return report::write_text(found, style, out);
    case ScanFormat::json: return report::write_json(found, style, out);
    case ScanFormat::sarif: return report::write_sarif(found, style, noting_signal(out));
  }
}

/// javac and the JVM refuse a class that is newer than they are, so no call of it can be built.
std::string class_beyond_jdk(const programs::Project& project) {
  const auto release_of = [&](const std::string& name) {
    constexpr int kBeforeJava1 = 44;
    const auto found = project.class_path().find(name);
    return found && found.value() != nullptr ? found.value()->major_version - kBeforeJava1 : 0;
  };
  const int jdk = release_of("java/lang/Object");
  for (const std::string& name : project.classes())
    if (jdk > 0 && release_of(name) > jdk)
      return fmt::format(
          "{} needs Java {}, and the JDK has version {}; name a newer one with --jdk",
          classfile::java_name(name), release_of(name), jdk);
  return {};
}

/// Only a scan that has succeeded replaces the baseline. Returns the exit code.
int finish_baseline(const report::ScanFindings& found, const options::Scan& options, Output& out,
                    int code) {
  if (code != kDone)
    return complain(fmt::format("heapsum: warning: the scan is incomplete, so {} is not written\n",
                                options.labels.new_baseline),
                    code);
  report::write_baseline(found, {options.labels.shown}, out.stream());
  return out.finish() ? kDone : kUsage;
}

int scan_exit_code(const report::ScanFindings& found, const options::Scan& options) {
  if (interrupting_signal() != 0) return kSignal + interrupting_signal();
  const auto is_found = [&](report::Label label) { return found.count(label) > 0; };
  if (options.labels.new_baseline.empty() && std::ranges::any_of(options.labels.failing, is_found))
    return kFound;
  // Whole modules may be missing, of which no warning could name a class.
  const bool has_gap_in_build = std::ranges::any_of(
      found.unread, [](const auto& part) { return programs::is_part_of_build(part.first); });
  if (found.has_jvm_failed || has_gap_in_build) return kInconclusive;
  return found.laws > found.untested_laws.size() ||
                 std::ranges::any_of(found.methods, &report::ScannedMethod::is_called)
             ? kDone
             : kInconclusive;
}

}  // namespace

LastReports last_reports(const options::Scan& options, const AbruptEnd& end) {
  const auto found = std::make_shared<const report::ScanFindings>(scan_findings_of(end));
  LastReports last{.fails_build = scan_exit_code(*found, options) == kFound};
  for (const auto& to : all_reports(options))
    last.reports.push_back({to.file, [found, &options, to](std::ostream& out) {
                              write_scan_report(*found, options, to, out);
                            }});
  return last;
}

int run_scan(const options::Scan& options, cluster::Job* job) {
  const task::Clock::time_point begin = task::Clock::now();
  catch_interrupts();
  RunBudget budget(options.how.budget, job);
  if (!programs::is_java(options.what.program) && !programs::is_project(options.what)) {
    if (const auto error = programs::build_file_error(options.what.program, "scan"))
      return complain(*error, kBadInput);
    return complain(
        fmt::format("{}: error: there is no Java file, folder, jar, class or package of this "
                    "name\n  hint: heapsum check takes Javalite programs\n",
                    options.what.program),
        kBadInput);
  }
  scan::Settings how = options.how;
  if (!options.labels.baseline.empty()) {
    auto known = report::read_baseline(options.labels.baseline);
    if (!known) return complain(known.error(), kBadInput);
    how.baseline = std::move(known).value();
  }
  const programs::Wanted& what = options.what;
  const auto project = programs::Project::open(what, "", how.budget.timeout_seconds);
  if (interrupting_signal() != 0) return kSignal + interrupting_signal();
  if (!project) return complain(project.error(), kBadInput);
  std::vector<std::string> inputs = what.more;
  inputs.insert(inputs.end(), {what.program, options.labels.baseline});
  const auto reports = open_reports(options, inputs);
  if (!reports) return complain(reports.error(), kUsage);
  if (const std::string why = options.tests.empty() ? "" : obstacle_to_folder(options.tests);
      !why.empty())
    return complain(why, kUsage);
  const auto baseline = open_new_baseline(options.labels);
  if (!baseline) return complain(baseline.error(), kUsage);
  for (const programs::LeftOut& c : project.value()->unreadable())
    fmt::print(stderr, "heapsum: warning: the scan may miss bugs in {}: {}\n", c.entry, c.why);
  report::ScanFindings found =
      scan_with_progress(*project.value(), how, options.progress, begin, job, budget);
  budget.end_watch();
  found.time_limits = jvm::take_cuts();
  int code = scan_exit_code(found, options);
  if (std::string why = class_beyond_jdk(*project.value()); !why.empty()) {
    found.trouble = std::move(why);
    code = std::max(code, kInconclusive);
  }
  hand_over(found, Findings::whole);
  note_writing();
  for (const auto& to : reports.value()) write_scan_report(found, options, to, to.out->stream());
  const bool has_reports = finish_all(reports.value());
  const auto write_tests = [&] {
    return scan::write_tests(*project.value(), found, options.tests, options.junit);
  };
  const bool has_tests = options.tests.empty() || try_writing(write_tests);
  if (code != kFound && !(has_reports && has_tests)) code = kUsage;
  return options.labels.new_baseline.empty()
             ? code
             : finish_baseline(found, options, *baseline.value(), code);
}

}  // namespace heapsum::cli
