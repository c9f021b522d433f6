// SPDX-License-Identifier: Apache-2.0
// heapsum testgen: tests for the methods of a class, written, run, and kept if they show what they say.
#include "testgen.hpp"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstdio>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <fmt/ostream.h>

#include <heapsum/apps/testgen/earlier_tests.hpp>
#include <heapsum/apps/testgen/testgen.hpp>
#include <heapsum/base/files.hpp>
#include <heapsum/cluster/codec.hpp>
#include <heapsum/jvm/time_limits.hpp>
#include <heapsum/programs/build_files.hpp>
#include <heapsum/projects/target_list.hpp>

#include <heapsum/cli/budget/run_budget.hpp>
#include <heapsum/cli/exit_codes.hpp>
#include <heapsum/cli/interrupt.hpp>
#include <heapsum/cli/outputs.hpp>
#include <heapsum/cli/progress.hpp>

namespace heapsum::cli {

namespace {

int exit_code(const testgen::WrittenTests& written) {
  if (interrupting_signal() != 0) return kSignal + interrupting_signal();
  if (written.trouble.empty()) return kDone;
  return written.is_our_bug ? kOurBug : kInconclusive;
}

int without_contracts(const std::string& program) {
  return complain(fmt::format("{}: error: has no contracts\n  hint: write JML in //@ comments of "
                              "a Java source, or in a .jml file\n",
                              program),
                  kBadInput);
}

void hand_over_files(const std::vector<GeneratedFile>& files) {
  hand_over(cluster::encoded(files));
}

/// The methods of a class that get tests of paths.
struct LoweredClass {
  programs::TargetList list;
  programs::Targets targets;
  std::string error{};  // why the other methods cannot be lowered; empty: there are none
};

/// Counts from the start of the run; 0 is no limit. Tests by calls come first and need no lowering, so they do not wait long for
/// it. The search of paths lowers the rest on demand.
double seconds_to_lower(const programs::TargetList& list, const testgen::Settings& settings) {
  constexpr double kPartBeforeCalls = 12;
  const double all = list.java ? settings.how.budget.timeout_seconds : 0;
  if (!testgen::are_calls_wanted(list, settings)) return all / 2;
  return std::min(all / 2,
                  std::chrono::duration<double>(list.took).count() + all / kPartBeforeCalls);
}

Result<LoweredClass, std::string> lowered_class(const programs::TargetList& list,
                                                const options::Testgen& options) {
  const double seconds = seconds_to_lower(list, options.how);
  const auto targets_of = [&](const programs::TargetList& methods) {
    return programs::all_targets(methods, options.what, seconds, lower::kFirstInstructions);
  };
  auto all = targets_of(list);
  if (all) return LoweredClass{list, std::move(all).value()};
  auto part = testgen::lowerable_part(list, options.how, seconds);
  if (!part) return Failure{all.error()};
  auto some = targets_of(*part);
  if (!some) return Failure{all.error()};
  return LoweredClass{*std::move(part), std::move(some).value(), all.error()};
}

/// Fails with the error of lowering if that leaves the class without tests. Otherwise it returns the exit code.
Result<int, std::string> tests_of_class(LoweredClass lowered, const options::Testgen& options,
                                        const std::string& label, testgen::Summary& summary) {
  auto& [list, all, error] = lowered;
  if (options.how.oracle == testgen::Oracle::contract && !all.java->has_contracts())
    return without_contracts(all.file);
  if (all.methods.empty() && error.empty())
    return complain(fmt::format("heapsum: error: {}\n", all.left_out[0].why), kBadInput);
  for (const programs::Target& target : all.methods)
    if (const auto bounds = task::bounds_of(options.how.how, target.program); !bounds)
      return complain(bounds.error(), kUsage);
  if (const std::string why = obstacle_to_folder(options.how.folder); !why.empty())
    return complain(why, kUsage);
  testgen::Settings how = options.how;
  how.latest = task::deadline_of(how.how.budget.timeout_seconds, task::Clock::now() - all.took);
  Progress progress(options.progress, task::Clock::now(), label);
  if (progress.is_on())
    how.on_progress = [&](const task::Progress& so_far) { progress.show(so_far); };
  if (is_supervised()) how.on_interim = hand_over_files;
  const auto calls = testgen::tests_by_calls(list, all, how);
  if (!error.empty() && !testgen::has_tests(calls.get())) return Failure{error};
  std::vector<testgen::MethodTests> methods = testgen::tests_on_demand(list, all, how, calls.get());
  if (interrupting_signal() != 0) how.running = testgen::Running::no;
  const auto written = testgen::written(all, methods, how, calls.get());
  withdraw_findings();
  progress.erase();
  if (!written) return complain(written.error(), kUsage);
  if (!error.empty())
    fmt::print(stderr, "heapsum: warning: some methods of {} get only tests by calls: {}\n",
               classfile::java_name(list.java->name()), error.substr(0, error.find('\n')));
  Output out("");
  if (!options.quiet) summary.write(all, methods, written.value(), how, out.stream(), calls.get());
  for (const std::string& cut : jvm::take_cuts())
    if (!options.quiet) out.stream() << "note: " << cut << '\n';
  if (!out.finish()) return kUsage;
  return std::max(exit_code(written.value()), error.empty() ? kDone : kInconclusive);
}

/// Passes the exit code on.
int with_junit_hint(int code, const options::Testgen& options) {
  if ((code != kDone && code != kInconclusive) || options.quiet ||
      options.how.junit != testgen::JUnit::four)
    return code;
  if (const auto file = programs::build_file_with_only_junit_5(options.what.program))
    fmt::print(
        "hint: {} has only JUnit 5, and these tests need JUnit 4; --junit 5 writes them for JUnit "
        "5\n",
        *file);
  return code;
}

/// Returns the options for one of the classes that are left: an equal part of the time that is left, and of all the work.
options::Testgen share_of(options::Testgen options, task::Deadline end, std::size_t left,
                          std::size_t all) {
  constexpr double kLeastSeconds = 10;  // javac and a JVM need some of it
  task::Budget& budget = options.how.how.budget;
  budget.divide_work(all);
  if (!end) return options;
  const double seconds = std::chrono::duration<double>(*end - task::Clock::now()).count();
  budget.timeout_seconds = std::max({1.0, std::ceil(std::min(seconds, kLeastSeconds)),
                                     std::floor(seconds / static_cast<double>(left))});
  return options;
}

/// Each class gets its own test files. One that gets none does not stop the others.
int tests_of_project(const programs::Wanted& what, const options::Testgen& options) {
  const task::Deadline end =
      task::deadline_of(options.how.how.budget.timeout_seconds, task::Clock::now());
  const auto project =
      programs::Project::open(what, options.of_class, options.how.how.budget.timeout_seconds);
  if (!project) return complain(project.error(), kBadInput);
  std::vector<programs::TargetList> classes;
  for (const std::string& file : project.value()->files()) {
    programs::TargetList list = programs::list_of(project.value(), file);
    const bool has_oracle =
        options.how.oracle != testgen::Oracle::contract || list.java->has_contracts();
    if (!list.methods.empty() && has_oracle) classes.push_back(std::move(list));
  }
  if (classes.empty())
    return options.how.oracle == testgen::Oracle::contract
               ? without_contracts(what.program)
               : complain(fmt::format("{}: error: there is no method to start in\n", what.program),
                          kBadInput);
  int code = kDone;
  testgen::Summary summary;
  const auto without_tests = [&](const std::string& name, const std::string& why) {
    fmt::print(stderr, "heapsum: warning: no tests of {}: {}\n", name,
               why.substr(0, why.find('\n')));
    if (code == kDone) code = kInconclusive;
  };
  for (const programs::LeftOut& c : project.value()->unreadable()) without_tests(c.entry, c.why);
  for (std::size_t n = 0; n < classes.size() && interrupting_signal() == 0; ++n) {
    const std::string name = classfile::java_name(classes[n].java->name());
    if (Budget{end}.is_late()) {
      without_tests(name, "--timeout left no time");
      continue;
    }
    const options::Testgen share = share_of(options, end, classes.size() - n, classes.size());
    auto all = lowered_class(classes[n], share);
    if (!all) {
      without_tests(name, all.error());
      continue;
    }
    if (!options.quiet) fmt::print("{}class {}\n", n == 0 ? "" : "\n", name);
    std::fflush(stdout);
    const auto one = tests_of_class(std::move(all).value(), share, name + ": ", summary);
    if (!one) {
      without_tests(name, one.error());
      continue;
    }
    if (one.value() == kUsage) return kUsage;
    code = std::max(code, one.value());
  }
  return interrupting_signal() != 0 ? kSignal + interrupting_signal() : code;
}

}  // namespace

LastReports last_reports(const options::Testgen& options, const AbruptEnd& end) {
  const auto files = cluster::decoded<std::vector<GeneratedFile>>(end.findings.back());
  const auto write = [files, is_quiet = options.quiet](std::ostream& out) {
    for (const GeneratedFile& file : files)
      if (const std::string refusal = refusal_to_replace(file); !refusal.empty()) {
        complain(refusal, kUsage);
        throw WriteFailure(file.path, "it is not replaced");
      }
    testgen::keep_earlier_tests(files);
    for (const GeneratedFile& file : files) {
      write_generated(file);
      if (!is_quiet) fmt::print(out, "{}: the tests so far, which were not run\n", file.path);
    }
  };
  return {{{"", write}}};
}

int run_weave(const options::Weave& options) {
  if (!programs::is_java(options.what.program)) return without_contracts(options.what.program);
  const auto subject = programs::JavaSubject::open(options.what);
  if (!subject) return complain(subject.error(), kBadInput);
  if (!subject.value()->has_contracts()) return without_contracts(options.what.program);
  const auto written = subject.value()->write_woven(options.folder);
  if (!written) return complain(written.error(), kUsage);
  if (!options.quiet) fmt::print("{}: {} class files\n", options.folder, written.value());
  return kDone;
}

int run_testgen(const options::Testgen& given) {
  catch_interrupts();
  RunBudget budget(given.how.how.budget);
  options::Testgen options = given;
  budget.attach(options.how.how.budget);
  const programs::Wanted& what = options.what;
  if (programs::is_project(what)) return with_junit_hint(tests_of_project(what, options), options);
  const double seconds = options.how.how.budget.timeout_seconds;
  const auto list = programs::list_targets(what, options.of_class, seconds);
  if (!list) return complain(list.error(), kBadInput);
  auto lowered = lowered_class(list.value(), options);
  if (!lowered) return complain(lowered.error(), kBadInput);
  testgen::Summary summary;
  const auto code = tests_of_class(std::move(lowered).value(), options, "", summary);
  budget.end_watch();
  if (!code) return complain(code.error(), kBadInput);
  return list.value().java ? with_junit_hint(code.value(), options) : code.value();
}

}  // namespace heapsum::cli
