// SPDX-License-Identifier: Apache-2.0
#include "effects.hpp"

#include <heapsum/apps/effects/effects.hpp>
#include <heapsum/base/files.hpp>
#include <heapsum/task/linking.hpp>

#include <heapsum/cli/budget/run_budget.hpp>
#include <heapsum/cli/exit_codes.hpp>
#include <heapsum/cli/interrupt.hpp>
#include <heapsum/cli/outputs.hpp>
#include <heapsum/cli/progress.hpp>

namespace heapsum::cli {

namespace {

void write(const report::EffectsFindings& findings, options::Format format, std::ostream& out) {
  switch (format) {
    case options::Format::json: return write_json(findings, out);
    case options::Format::dot: return write_dot(findings, out);
    default: return write_text(findings, out);
  }
}

}  // namespace

int run_effects(const options::Effects& options) {
  catch_interrupts();
  RunBudget budget(options.how.how.budget);
  effects::Settings how = options.how;
  budget.attach(how.how.budget);
  auto target = task::read_for(options.what, how.how);
  if (!target) return complain(target.error(), kBadInput);
  if (const auto task = task::task_of(target.value(), how.how); !task)
    return complain(task.error(), kUsage);
  const auto opened = open_reports(options, {options.what.program});
  if (!opened) return complain(opened.error(), kUsage);
  for (const auto& to : opened.value()) how.with_whole_paths |= to.kind == options::Format::json;
  Progress progress(options.progress, task::Clock::now(), "");
  std::function<void(const explore::Result&)> on_progress;
  if (progress.is_on()) on_progress = [&](const explore::Result& so_far) { progress.show(so_far); };
  const report::EffectsFindings findings =
      effects::found(std::move(target).value(), how, on_progress);
  budget.end_watch();
  progress.erase();
  for (const auto& to : opened.value())
    if (!options.quiet || !is_printed_text(to)) write(findings, to.kind, to.out->stream());
  if (!finish_all(opened.value())) return kUsage;
  return interrupting_signal() == 0 ? kDone : kSignal + interrupting_signal();
}

}  // namespace heapsum::cli
