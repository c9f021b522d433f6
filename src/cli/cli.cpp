// SPDX-License-Identifier: Apache-2.0
// Reads the options, runs the command, and says how it ended.
#include <heapsum/cli/cli.hpp>

#include <exception>
#include <functional>
#include <new>
#include <variant>

#include <fmt/format.h>

#include <heapsum/base/files.hpp>
#include <heapsum/base/match.hpp>

#include <heapsum/base/edition.hpp>
#include <heapsum/lower/counts.hpp>
#include <heapsum/options/options.hpp>
#include "allocator.hpp"
#include "budget/overshoot.hpp"
#include "commands/check.hpp"
#include "commands/compare.hpp"
#include "commands/diff.hpp"
#include "commands/equiv/equiv.hpp"
#include "commands/inputs/enumerate.hpp"
#include "commands/inputs/prob.hpp"
#include "commands/inputs/sample.hpp"
#include "commands/java_library.hpp"
#include "commands/lower.hpp"
#include "commands/pages/contract.hpp"
#include "commands/pages/effects.hpp"
#include "commands/pages/view.hpp"
#include "commands/projects/scan.hpp"
#include "commands/run.hpp"
#include "commands/show.hpp"
#include "commands/testgen.hpp"
#include "exit_codes.hpp"
#include "interrupt.hpp"
#include "job/job.hpp"
#include "supervisor/failing_paths.hpp"
#include "supervisor/last_reports.hpp"
#include "texts.hpp"

namespace heapsum::cli {

namespace {

[[maybe_unused]] void print_lowering(const lower::Counts& counts) {
  const auto print = [](std::string_view where, const lower::Counts::Bodies& bodies) {
    if (bodies.lowered > 0)
      fmt::print(stderr, "bodies lowered {}: {} ({} distinct)\n", where, bodies.lowered,
                 bodies.distinct);
  };
  print("into the store", counts.stored);
  print("as drivers", counts.entries);
  print("for symbolic inputs", counts.whole);
}

int dispatch(const options::Command& command, cluster::Job* job) {
  const auto core =
      match{[&](const options::Run& o) { return run(o, job); },
            [](const options::Diff& o) { return run_diff(o); },
            [&](const options::Compare& o) { return run_compare(o, job); },
            [](const options::Texts& o) { return run_texts(o); },
            [](const options::Ended& end) { return end.is_mistake ? kUsage : kDone; }};
#ifdef HEAPSUM_CORE_BUILD
  const auto others = [](const auto&) { return kUsage; };  // the parser does not have them
#else
  const auto others = match{[](const options::Effects& o) { return run_effects(o); },
                            [](const options::Contract& o) { return run_contract(o); },
                            [&](const options::View& o) { return run_view(o, job); },
                            [&](const options::Equiv& o) { return run_equiv(o, job); },
                            [&](const options::Check& o) { return run_check(o, job); },
                            [&](const options::Scan& o) { return run_scan(o, job); },
                            [](const options::Testgen& o) { return run_testgen(o); },
                            [](const options::Show& o) { return run_show(o); },
                            [](const options::Weave& o) { return run_weave(o); },
                            [](const options::JavaLibrary& o) { return run_java_library(o); },
                            [](const options::Lower& o) { return run_lower(o); },
                            [](const options::Enumerate& o) { return run_enumerate(o); },
                            [](const options::Prob& o) { return run_prob(o); },
                            [](const options::Sample& o) { return run_sample(o); }};
#endif
  return std::visit(match{core, others}, command);
}

#ifndef HEAPSUM_CORE_BUILD
/// Lets --max-work limit the input classes of the commands that report a doubt if some are left out. Nothing charges `whole`.
void limit_lowering(options::Command& command, WorkAccount& whole) {
  const auto limit = [&](programs::Wanted& what, const task::Budget& budget) {
    // One method can afford all its classes.
    if (!budget.max_work || !what.entry.empty()) return;
    whole.most = *budget.max_work;
    what.budget.account = &whole;
  };
  if (auto* o = std::get_if<options::Check>(&command)) limit(o->what, o->how.how.budget);
  if (auto* o = std::get_if<options::Scan>(&command)) limit(o->what, o->how.budget);
  if (auto* o = std::get_if<options::Testgen>(&command)) limit(o->what, o->how.how.budget);
  if (auto* o = std::get_if<options::Equiv>(&command)) limit(o->what.before, o->how.how.budget);
}
#endif

/// An interrupt also ends javac and lowering, which is no fault of the program.
int run_command(options::Command command, cluster::Job* job) {
  std::visit(
      [](auto& o) {
        if constexpr (requires { o.what.budget.cancel; }) o.what.budget.cancel = &interrupted();
      },
      command);
#ifndef HEAPSUM_CORE_BUILD
  WorkAccount whole;
  limit_lowering(command, whole);
#endif
  const int code = dispatch(command, job);
  return code == kBadInput && interrupting_signal() != 0 ? kSignal + interrupting_signal() : code;
}

/// Turns the exceptions that end a command into exit codes. A worker leaves two kinds to its supervisor.
int guarded(const std::function<int()>& command) {
  try {
    return command();
  } catch (const WriteFailure& failure) {
    return complain(failure.what(), kUsage);
  } catch (const cluster::Refusal& refusal) {
    return complain(refusal.what(), kBadInput);
  } catch (const std::bad_alloc&) {
    give_up(Fault::limit, "memory ran out");
    fmt::print(stderr,
               "heapsum: error: memory ran out, and there is no result\n"
               "  hint: use smaller bounds or a smaller program\n");
    return kInconclusive;
  } catch (const std::exception& e) {
    fmt::print(stderr, "heapsum: internal error: {}\n", e.what());
    give_up(Fault::bug, "the search failed");
    fmt::print(stderr, "  this is a bug in heapsum; please report it\n");
  }
  return kOurBug;
}

int run_invocation(const options::Invocation& invocation, cluster::Link* link) {
  const int code = run_job(invocation, link, run_command);
  if constexpr (kIsFullBuild)
    if (invocation.job.stats) print_lowering(lower::counts());
  return code != kDone || Output("").finish() ? code : kUsage;
}

/// The commands that explore are those with settings for it.
bool explores(const options::Command& command) {
  return std::visit(
      [](const auto& o) {
        return requires { o.how; };
      },
      command);
}

LastReports last_reports_of(const options::Command& command, const AbruptEnd& end) {
  if (end.findings.empty()) return {};
  if (const auto* run = std::get_if<options::Run>(&command)) return last_reports(*run, end);
#ifndef HEAPSUM_CORE_BUILD
  if (const auto* check = std::get_if<options::Check>(&command)) return last_reports(*check, end);
  if (const auto* view = std::get_if<options::View>(&command))
    return {last_reports(*view, end).reports};
  if (const auto* scan = std::get_if<options::Scan>(&command)) return last_reports(*scan, end);
  if (const auto* equiv = std::get_if<options::Equiv>(&command)) return last_reports(*equiv, end);
  if (const auto* tests = std::get_if<options::Testgen>(&command)) return last_reports(*tests, end);
#endif
  return {};
}

/// Returns the time limit in the options or settings of a command; 0: none.
Overshoot::Seconds time_limit_in(const auto& given) {
  if constexpr (requires { given.how; }) {
    return time_limit_in(given.how);
  } else if constexpr (requires { given.inputs.how; }) {
    return time_limit_in(given.inputs);
  } else if constexpr (requires { given.budget.max_work; }) {
    const task::Budget& budget = given.budget;
    if (budget.timeout_seconds <= 0 && budget.max_work)
      return Overshoot::time_for_work(*budget.max_work);
    return Overshoot::Seconds(budget.timeout_seconds);
  }
  return {};
}

int run_supervised(const options::Invocation& invocation) {
  const EarlierFiles earlier(invocation.command);
  return supervised([&] { return guarded([&] { return run_invocation(invocation, nullptr); }); },
                    [&](const AbruptEnd& end) {
                      color_diagnostics(invocation.color);
                      return concluded_abruptly(end, last_reports_of(invocation.command, end),
                                                earlier);
                    },
                    std::visit([](const auto& o) { return time_limit_in(o); }, invocation.command));
}

}  // namespace

int run_command_line(int argc, char** argv, cluster::Link* link) {
  tune_allocator();
  return guarded([&] {
    if constexpr (kIsFullBuild)
      if (link != nullptr && link->rank() > 0) return run_helper(argc, argv, *link, run_command);
    const options::Invocation invocation = options::read(argc, argv);
    // A process that MPI has initialized must not go on in a copy.
    return link == nullptr && explores(invocation.command) ? run_supervised(invocation)
                                                           : run_invocation(invocation, link);
  });
}

}  // namespace heapsum::cli
