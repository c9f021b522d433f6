// SPDX-License-Identifier: Apache-2.0
#include "certifying.hpp"

#include <fmt/format.h>

#include <heapsum/certify/certifier.hpp>
#include <heapsum/cluster/digest.hpp>
#include <heapsum/report/describe.hpp>
#include <heapsum/syntax/print.hpp>

namespace heapsum::diff {
namespace {

report::DiffFindings::Disagreement disagreement_of(const task::Task& task,
                                                   const certify::Flaw& flaw) {
  report::DiffFindings::Disagreement told{.what = std::string(sentence(flaw.kind))};
  told.parting.where = fmt::format("path {}", flaw.path);
  if (flaw.where) {
    const report::PlaceInSource at = report::describe(*task.target.front_end(), *flaw.where);
    told.parting.where += fmt::format(", at {} {}", report::shown(at), at.text);
  }
  if (flaw.input) told.heap = report::describe(task.program(), *flaw.input);
  return told;
}

/// Says which program and options a certificate is about. Lowered Java has no text of its own, so it is printed.
std::string subject_of(const task::Task& task, const std::string& command) {
  const syntax::Program& program = task.program();
  const bool is_lowered = program.is_from_class_files();
  std::string digest;
  for (const char byte :
       cluster::digest_of(is_lowered ? syntax::print(program) : std::string(program.source.text())))
    digest += fmt::format("{:02x}", static_cast<unsigned char>(byte));
  return fmt::format("file {}\nsha256{} {}\noptions {}\nheapsum {}\ncommand {}", task.target.file,
                     is_lowered ? " of the lowered program" : "", digest,
                     report::bounds_of_diff(task::shown_options(task)), task::tool_version(),
                     command);
}

}  // namespace

Walked certified(const task::Task& task, const Settings& settings) {
  task::Desk desk(task);
  explore::Budget budget = desk.budget();
  const auto most = task.settings.budget.work();
  const task::Work of_query = task.effort * task::kWorkOfEffort;
  certify::Certifier certifier(
      task.program(), task.bounds,
      {task.settings.budget.until(task.deadline),
       std::clamp<task::Work>(most.value_or(of_query), 1, of_query), most, settings.certificate,
       settings.certificate != nullptr ? subject_of(task, settings.command) : ""});
  const certify::Counts& counts = certifier.counts();
  if (most)
    budget.is_out_of_work = [&, most = *most](std::uint64_t steps) {
      return desk.work(steps) + counts.work >= most;
    };

  std::optional<certify::Flaw> flaw;
  explore::Hooks hooks;
  hooks.on_path = [&](std::uint64_t number, const semantics::Config& ended) {
    if (flaw) return;
    flaw = certifier.add({ended, *desk.describe(ended, report::Formulas::whole).graph,
                          [&] { return desk.any_input_of(ended); }});
    if (settings.on_progress) settings.on_progress(number);
  };
  hooks.is_enough = [&](const explore::Result&) { return flaw.has_value(); };
  const explore::Result run = desk.search(budget, hooks, {});
  if (!flaw && run.stop == explore::Stop::finished) flaw = certifier.finish();
  certifier.close();

  Walked walk{.fired = desk.fired()};
  walk.certified = {counts.paths,
                    counts.witnesses,
                    counts.refuted,
                    counts.open,
                    run.count(semantics::OutcomeKind::unsupported),
                    run.count(semantics::OutcomeKind::cut),
                    run.count(semantics::OutcomeKind::excluded)};
  if (flaw) {
    walk.disagreement = disagreement_of(task, *flaw);
    return walk;
  }
  // A limit may also end the checks of the last path.
  walk.counts.stop = run.stop == explore::Stop::finished && !counts.open.empty()
                         ? explore::stop_at(budget.reached())
                         : run.stop;
  walk.counts.right_ended = counts.paths;
  walk.counts.unexplored = run.unexplored;
  walk.counts.cuts = run.cuts;
  walk.counts.heaps_left_out = run.heaps_left_out;
  walk.counts.arrays_left_out = run.arrays_left_out;
  return walk;
}

}  // namespace heapsum::diff
