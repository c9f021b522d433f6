// SPDX-License-Identifier: Apache-2.0
#include "equiv.hpp"

#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <utility>

#include <fmt/format.h>

#include <heapsum/apps/equiv/equiv.hpp>
#include <heapsum/base/generated_files.hpp>
#include <heapsum/base/repository.hpp>
#include <heapsum/cage/scratch.hpp>
#include <heapsum/classfile/descriptor.hpp>
#include <heapsum/jvm/time_limits.hpp>

#include <heapsum/cli/budget/run_budget.hpp>
#include <heapsum/cli/colours.hpp>
#include <heapsum/cli/exit_codes.hpp>
#include <heapsum/cli/interrupt.hpp>
#include <heapsum/cli/outputs.hpp>
#include <heapsum/cli/progress.hpp>
#include "../../interim.hpp"

namespace heapsum::cli {

namespace {

using options::EquivFormat;

const std::string& tested_class(const equiv::Counterexample& one) {
  return one.sequence ? one.sequence->of : java_of(*one.target)->entry_owner;
}

/// The differences of one class. Those of seeded calls are the body of a test already.
struct Differences {
  std::string of{};
  std::vector<const equiv::Counterexample*> inputs{};
  std::vector<java::TestMethod> calls{};
};

std::map<std::string, Differences> by_class(const equiv::Comparison& found) {
  std::map<std::string, Differences> all;
  for (const equiv::Counterexample& one : found.counterexamples)
    all.try_emplace(tested_class(one), Differences{tested_class(one)})
        .first->second.inputs.push_back(&one);
  for (const auto& [of, source] : found.tests_by_calls)
    all.try_emplace(of, Differences{of}).first->second.calls.push_back(source);
  return all;
}

/// The tests of the differences of one class, written for one version and run on it.
Result<testgen::WrittenTests, std::string> tests_on(const programs::JavaPlace& version,
                                                    const Differences& all,
                                                    const testgen::Settings& settings) {
  constexpr std::uint64_t kMostSteps = 10'000'000;
  programs::Wanted wanted{};
  wanted.program = classfile::java_name(all.of);
  java_options(wanted).class_path = version.class_path;
  java_options(wanted).jdk = version.home;
  auto subject = programs::JavaSubject::open(wanted);
  if (!subject) return Failure{subject.error()};
  programs::Targets targets{.java = std::move(subject).value()};
  std::vector<testgen::MethodTests> methods;
  for (const equiv::Counterexample* one : all.inputs) {
    targets.methods.push_back(*one->target);
    methods.push_back(testgen::tests_of_inputs(*one->target, {one->input}, kMostSteps));
    for (testgen::Test& test : methods.back().tests) {
      test.condition = one->condition;
      test.sequence = one->sequence;
    }
  }
  const auto calls = all.calls.empty() ? nullptr : testgen::given_tests(all.calls);
  return testgen::written(targets, methods, settings, calls.get());
}

std::string remark_on(const testgen::WrittenTests& before, const testgen::WrittenTests& after) {
  if (!before.trouble.empty() || !after.trouble.empty())
    return "not run: " + (before.trouble.empty() ? after.trouble : before.trouble);
  if (before.compiled == 0) return "not run";
  if (after.passed == 0) return "passes on the old version and fails on the new";
  return fmt::format(
      "passes on the old version, but {} of the {} tests of its class pass on the new one too",
      after.passed, before.passed);
}

/// Without --tests they are only for the page, and are not run. Returns what is wrong, or nothing.
std::string add_tests(equiv::Comparison& found, const options::Equiv& options) {
  const auto scratch = cage::Scratch::make();
  if (!scratch) return fmt::format("heapsum: error: {}\n", scratch.error());
  const bool are_kept = !options.tests.empty(),
             are_run = are_kept && options.how.trust != jvm::Trust::off;
  testgen::Settings settings{.junit = options.junit,
                             .oracle = testgen::Oracle::state,
                             .running = are_run ? testgen::Running::yes : testgen::Running::no,
                             .trust = options.how.trust};
  for (const auto& [name, all] : by_class(found)) {
    settings.folder = are_kept ? options.tests : scratch.value().path() + "/old";
    const auto before = tests_on(found.before, all, settings);
    if (!before) return before.error();
    settings.folder = scratch.value().path() + "/new";
    const auto after = are_run ? tests_on(found.after, all, settings) : before;
    if (!after) return after.error();
    for (const auto& [file, count] : before.value().files) {
      if (const auto text = read_file(file))
        found.findings.tests.push_back(
            {are_kept ? file : file.substr(file.rfind('/') + 1), without_checksum(text.value()),
             count == 0 ? "support code for the tests" : remark_on(before.value(), after.value())});
    }
    for (const std::string& why : before.value().left_out)
      found.findings.notes.push_back("No test for " + why + ".");
  }
  return {};
}

report::EquivFindings with_repository_paths(report::EquivFindings f) {
  for (report::MethodEquivalence& m : f.methods)
    if (std::error_code missing; std::filesystem::exists(m.where.file, missing))
      m.where.file = path_in_repository(m.where.file);
  return f;
}

void write_findings(const report::EquivFindings& f, const options::Equiv& options,
                    const options::Report<EquivFormat>& to, std::ostream& out) {
  switch (to.kind) {
    case EquivFormat::text:
      if (options.quiet && is_printed_text(to)) return;
      return write_text(f, {.color = in_color(options.color, to.file), .verbose = options.verbose},
                        out);
    case EquivFormat::json: return write_json(f, out);
    case EquivFormat::sarif: return write_sarif(with_repository_paths(f), noting_signal(out));
    case EquivFormat::junit_xml: return write_junit_xml(f, out);
    case EquivFormat::dot: return write_dot(f, out);
    case EquivFormat::html: return write_html(f, out);
  }
}

/// Shows the progress of a comparison, and each differing method as it comes.
class EquivProgress {
 public:
  EquivProgress(options::When when, equiv::Settings& how) : line_(when, task::Clock::now(), "") {
    if (!line_.is_on()) return;
    how.on_progress = [this](const task::Progress& so_far) {
      const std::lock_guard lock(mutex_);
      line_.show(so_far);
    };
  }

  void announce(const report::EquivFindings& so_far) {
    const std::lock_guard lock(mutex_);
    for (const report::MethodEquivalence& m : so_far.methods)
      if (line_.is_on() && m.verdict == report::EquivVerdict::different &&
          announced_.insert(m.entry).second)
        line_.note(fmt::format("found: {}: difference in {}", report::shown(m.where), m.entry));
  }

  void erase() { line_.erase(); }

 private:
  Progress line_;
  std::mutex mutex_{};
  std::set<std::string> announced_{};
};

int code_of(report::EquivVerdict verdict) {
  if (interrupting_signal() != 0) return kSignal + interrupting_signal();
  if (verdict == report::EquivVerdict::different) return kFound;
  return verdict == report::EquivVerdict::inconclusive ? kInconclusive : kDone;
}

}  // namespace

LastReports last_reports(const options::Equiv& options, const AbruptEnd& end) {
  const auto found = std::make_shared<const report::EquivFindings>(equiv_findings_of(end));
  LastReports last{.fails_build = code_of(found->verdict) == kFound};
  for (const auto& to : all_reports(options))
    last.reports.push_back({to.file, [found, &options, to](std::ostream& out) {
                              write_findings(*found, options, to, out);
                            }});
  return last;
}

int run_equiv(const options::Equiv& options, cluster::Job* job) {
  catch_interrupts();
  const auto reports = open_reports(options, {options.what.before.program, options.what.after});
  if (!reports) return complain(reports.error(), kUsage);
  if (const std::string why = options.tests.empty() ? "" : obstacle_to_folder(options.tests);
      !why.empty())
    return complain(why, kUsage);
  equiv::Sources what = options.what;
  equiv::Settings how = options.how;
  RunBudget budget(how.how.budget, job);
  what.before.budget.cancel = &interrupted();
  budget.attach(how.how.budget);
  EquivProgress progress(options.progress, how);
  const auto pass_on = [&](const report::EquivFindings& found, Findings kind) {
    // Only reading the versions shows whether a report would replace one of their files.
    const auto is_writable = [](const auto& to) { return to.out->failure().empty(); };
    if (std::ranges::all_of(reports.value(), is_writable)) hand_over(found, kind);
  };
  how.on_interim = [&](const report::EquivFindings& found) {
    pass_on(found, Findings::interim);
    progress.announce(found);
  };
  auto compared = equiv::compared(what, how, job);
  budget.end_watch();
  progress.erase();
  if (!compared)
    return complain(compared.error().message, compared.error().is_usage ? kUsage : kBadInput);
  equiv::Comparison found = std::move(compared).value();
  for (const std::string& cut : jvm::take_cuts())
    found.findings.notes.push_back("Note: " + cut + ".");
  pass_on(found.findings, Findings::whole);
  const bool has_page = std::ranges::any_of(
      reports.value(), [](const auto& to) { return to.kind == EquivFormat::html; });
  const bool needs_tests = (has_page || !options.tests.empty()) && interrupting_signal() == 0;
  const bool has_tests = !needs_tests || try_writing([&] { return add_tests(found, options); });
  note_writing();
  for (const auto& to : reports.value())
    write_findings(found.findings, options, to, to.out->stream());
  const int code = code_of(found.findings.verdict);
  return (finish_all(reports.value()) && has_tests) || code == kFound ? code : kUsage;
}

}  // namespace heapsum::cli
