// SPDX-License-Identifier: Apache-2.0
// The commands beyond the core, for a program to list.
#include <heapsum/tool/tool.hpp>

#include <fmt/format.h>

#include <heapsum/arguments/commands.hpp>
#include <heapsum/cli/command.hpp>
#include <heapsum/lower/counts.hpp>

#include <heapsum/cli/commands/lower.hpp>
#include "check.hpp"
#include "equiv/equiv.hpp"
#include "inputs/enumerate.hpp"
#include "inputs/prob.hpp"
#include "inputs/sample.hpp"
#include "java_library.hpp"
#include "pages/contract.hpp"
#include "pages/effects.hpp"
#include "pages/view.hpp"
#include "projects/scan.hpp"
#include "show.hpp"
#include "testgen.hpp"

namespace heapsum::cli {

namespace {

/// As Actions::run, for a command that is not divided.
template <auto Run, typename Options>
int alone(Options& given, cluster::Job*) {
  return Run(given);
}

/// Gives the options of check and view the flags that they are made from.
template <typename Options>
auto with_check_flags(void (*add_options)(CLI::App&, Options&, options::CheckFlags&)) {
  return [add_options, flags = std::make_shared<options::CheckFlags>()](CLI::App& app, Options& o) {
    add_options(app, o, *flags);
  };
}

/// Lets --max-work limit the input classes of the commands that report a doubt if some are left out. Nothing charges the account.
int with_limited_lowering(programs::Wanted& what, const task::Budget& budget,
                          const std::function<int()>& run) {
  // One method can afford all its classes.
  if (!budget.max_work || !what.entry.empty()) return run();
  WorkAccount whole;
  whole.most = *budget.max_work;
  what.budget.account = &whole;
  const int code = run();
  what.budget.account = nullptr;
  return code;
}

std::vector<programs::Wanted> both_versions(const options::Equiv& o) {
  std::vector<programs::Wanted> both(o.what.after.empty() ? 1 : 2, o.what.before);
  if (!o.what.after.empty()) both[1].program = o.what.after;
  return both;
}

}  // namespace

CommandPtr view_command() {
  return make_command<options::View>(
      "view", "Write an HTML page with source, paths, heaps and verdicts",
      with_check_flags(options::add_view),
      {[](options::View& o, cluster::Job* job) { return run_view(o, job); }, its_program,
       [](const options::View& o, const AbruptEnd& end) {
         return LastReports{last_reports(o, end).reports};
       }});
}

CommandPtr scan_command() {
  const auto limited = [](options::Scan& o, cluster::Job* job) {
    return with_limited_lowering(o.what, o.how.budget, [&] { return run_scan(o, job); });
  };
  return make_command<options::Scan>(
      "scan", "Search a Java project for bugs, and show the calls that cause each",
      options::add_scan, {limited, its_program, last_reports});
}

CommandPtr check_command() {
  const auto limited = [](options::Check& o, cluster::Job* job) {
    return with_limited_lowering(o.what, o.how.how.budget, [&] { return run_check(o, job); });
  };
  return make_command<options::Check>(
      "check", "Check the methods of a class, and show a counterexample for each defect",
      with_check_flags(options::add_check), {limited, its_program, last_reports});
}

CommandPtr equiv_command() {
  const auto limited = [](options::Equiv& o, cluster::Job* job) {
    return with_limited_lowering(o.what.before, o.how.how.budget,
                                 [&] { return run_equiv(o, job); });
  };
  return make_command<options::Equiv>(
      "equiv", "Check that two versions of a program behave alike on every heap",
      options::add_equiv, {limited, both_versions, last_reports});
}

CommandPtr testgen_command() {
  const auto limited = [](options::Testgen& o, cluster::Job*) {
    return with_limited_lowering(o.what, o.how.how.budget, [&] { return run_testgen(o); });
  };
  return make_command<options::Testgen>("testgen",
                                        "Generate tests for the methods of a class, and run them",
                                        options::add_testgen, {limited, nullptr, last_reports});
}

CommandPtr enumerate_command() {
  return make_command<options::Enumerate>(
      "enumerate", "List every structure that satisfies an invariant, within bounds",
      options::add_enumerate, {alone<run_enumerate>});
}

CommandPtr sample_command() {
  return make_command<options::Sample>("sample", "Draw random inputs that satisfy an invariant",
                                       options::add_sample, {alone<run_sample>});
}

CommandPtr prob_command() {
  return make_command<options::Prob>(
      "prob", "Compute the probability of each outcome, path and source location",
      options::add_prob, {alone<run_prob>});
}

CommandPtr effects_command() {
  return make_command<options::Effects>(
      "effects", "Show what a method writes, allocates and unlinks on each path",
      options::add_effects, {alone<run_effects>});
}

CommandPtr contract_command() {
  return make_command<options::Contract>("contract", "Infer a JML contract for a Java method",
                                         options::add_contract, {alone<run_contract>});
}

CommandPtr lower_command() {
  return make_command<options::Lower>(
      "lower", "Print the Javalite program that a Java method is lowered to",
      [](CLI::App& app, options::Lower& o) { add_lower(app, o, options::add_source); },
      {alone<run_lower>});
}

CommandPtr show_command() {
  return make_command<options::Show>("show",
                                     "Print the fields, methods and bytecode of a Java class",
                                     options::add_show, {alone<run_show>});
}

CommandPtr weave_command() {
  return make_command<options::Weave>(
      "weave", "Compile a Java class with its contracts as assertions, for tests",
      options::add_weave, {alone<run_weave>});
}

CommandPtr java_library_command() {
  return make_command<options::JavaLibrary>(
      "java-library", "Write the source and jar of heapsum.Any, which returns symbolic values",
      options::add_java_library, {alone<run_java_library>});
}

void print_lowering() {
  const lower::Counts counts = lower::counts();
  const auto print = [](std::string_view where, const lower::Counts::Bodies& bodies) {
    if (bodies.lowered > 0)
      fmt::print(stderr, "bodies lowered {}: {} ({} distinct)\n", where, bodies.lowered,
                 bodies.distinct);
  };
  print("into the store", counts.stored);
  print("as drivers", counts.entries);
  print("for symbolic inputs", counts.whole);
}

}  // namespace heapsum::cli
