// SPDX-License-Identifier: Apache-2.0
// heapsum contract: what was found on the paths of Java methods, as contracts in JML.
#include "contract.hpp"

#include <fmt/format.h>

#include <heapsum/apps/check/invariants.hpp>
#include <heapsum/apps/contract/contract.hpp>
#include <heapsum/base/text_file.hpp>
#include <heapsum/task/scheduler.hpp>

#include <heapsum/cli/budget/run_budget.hpp>
#include <heapsum/cli/exit_codes.hpp>
#include <heapsum/cli/interrupt.hpp>
#include <heapsum/cli/output_kinds.hpp>
#include <heapsum/cli/outputs.hpp>
#include <heapsum/cli/progress.hpp>

namespace heapsum::cli {

namespace {

std::string not_java(const std::string& program) {
  return fmt::format(
      "{}: error: contract prints JML, so it needs a Java program\n"
      "  hint: heapsum effects shows what a method of a Javalite program changes\n",
      program);
}

std::string not_a_source(const std::string& program) {
  return fmt::format("{}: error: --invariants needs a Java source file\n", program);
}

int run_invariants(const options::Contract& options) {
  if (!has_extension(options.what.program, ".java"))
    return complain(not_a_source(options.what.program), kBadInput);
  const auto opened = open_output(options.output, {options.what.program}, contract_output());
  if (!opened) return complain(opened.error(), kUsage);
  Output& out = *opened.value();
  check::Settings how{.how = options.how, .trust = jvm::Trust::off};
  RunBudget budget(how.how.budget);
  budget.attach(how.how.budget);
  const auto found = check::invariants_of(options.what, options.of_class, how);
  budget.end_watch();
  if (!found) return complain(found.error(), kBadInput);
  check::write_text(found.value(), out.stream());
  if (!out.finish()) return kUsage;
  return interrupting_signal() == 0 ? kDone : kSignal + interrupting_signal();
}

/// The methods share the time. One that lacks time is tried again with what the others have left.
std::vector<contract::Contract> contracts_of(
    const programs::Targets& all, const task::Settings& how,
    const std::function<void(const explore::Result&)>& on_progress) {
  std::vector<contract::Contract> contracts(all.methods.size());
  const task::Deadline end =
      task::deadline_of(how.budget.timeout_seconds, task::Clock::now() - all.took);
  task::Scheduler(how.budget, end, 1)
      .in_shares(task::all_tasks(contracts.size()), [&](const task::Turn& turn) {
        contracts[turn.task] =
            contract::found(all.methods[turn.task], how, on_progress, turn.deadline);
        const bool is_late = how.budget.until(turn.deadline).is_late();
        return task::Usage{.lack = is_late ? task::Lack::time : task::Lack::nothing};
      });
  return contracts;
}

}  // namespace

int run_contract(const options::Contract& options) {
  catch_interrupts();
  if (!programs::is_java(options.what.program))
    return complain(not_java(options.what.program), kBadInput);
  if (options.invariants) return run_invariants(options);
  task::Settings how = options.how;
  RunBudget budget(how.budget);
  const auto targets =
      programs::targets_of(options.what, options.of_class, how.budget.timeout_seconds);
  if (!targets) return complain(targets.error(), kBadInput);
  const programs::Targets& all = targets.value();
  if (all.methods.empty())
    return complain(fmt::format("heapsum: error: {}\n", all.left_out[0].why), kBadInput);
  for (const programs::Target& target : all.methods)
    if (const auto bounds = task::bounds_of(how, target.program); !bounds)
      return complain(bounds.error(), kUsage);
  const auto opened = open_output(options.output, {options.what.program}, contract_output());
  if (!opened) return complain(opened.error(), kUsage);
  Output& out = *opened.value();
  budget.attach(how.budget);
  how.budget.divide_work(all.methods.size());
  Progress progress(options.progress, task::Clock::now(), "");
  std::function<void(const explore::Result&)> on_progress;
  if (progress.is_on()) on_progress = [&](const explore::Result& so_far) { progress.show(so_far); };
  const std::vector<contract::Contract> contracts = contracts_of(all, how, on_progress);
  budget.end_watch();
  progress.erase();
  contract::write_text(contracts, all.left_out, out.stream());
  if (!out.finish()) return kUsage;
  return interrupting_signal() == 0 ? kDone : kSignal + interrupting_signal();
}

}  // namespace heapsum::cli
