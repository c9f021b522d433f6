// SPDX-License-Identifier: Apache-2.0
#include <heapsum/apps/effects/effects.hpp>

#include <set>
#include <string>
#include <utility>

#include <heapsum/report/deferred.hpp>
#include <heapsum/report/describe.hpp>
#include <heapsum/semantics/config.hpp>
#include <heapsum/syntax/ast.hpp>
#include <heapsum/task/description_work.hpp>
#include <heapsum/task/desk.hpp>
#include <heapsum/task/exploration.hpp>

namespace heapsum::effects {

namespace {

using semantics::Config;

/// The heap of the path before its first step, as far as the path knows it.
Config at_start(const Config& ended, task::Desk& desk) {
  Config start = desk.machine().start_again(ended);
  start.ends({.kind = semantics::OutcomeKind::cut, .bound = semantics::Bound::inputs});
  return desk.settled(start);
}

/// Desk::settled removes the cases that the path rules out, and with them the mark of references that were only read.
void mark_unwritten(report::HeapPicture& settled, const report::HeapPicture& unsettled) {
  std::set<std::pair<std::string, std::string>> unwritten;
  for (const report::ObjectPicture& object : unsettled.objects)
    for (const report::FieldPicture& field : object.fields)
      if (field.of_input) unwritten.emplace(object.name, field.name);
  for (report::ObjectPicture& object : settled.objects)
    for (report::FieldPicture& field : object.fields)
      field.of_input = unwritten.contains({object.name, field.name});
}

}  // namespace

report::EffectsFindings found(programs::Target target, const Settings& settings,
                              const std::function<void(const explore::Result&)>& on_progress) {
  target.program.watches_writes = true;
  target.program.unwatched_statics.clear();
  task::Task task = task::task_of(target, settings.how).value();
  WorkAccount account;
  if (task.settings.budget.max_work) task.settings.budget.of_run.account = &account;
  const auto charged_effects = [&](const report::HeapPicture& start, report::PathFinding path) {
    task.settings.budget.of_run.charge(task::work_of_description(start) +
                                       task::work_of_description(path));
    return report::effects(start, std::move(path));
  };
  report::EffectsFindings made{.head = task::head_of(task), .paths = {}, .tail = {}};
  std::uint64_t number = 0;
  report::DescribedPlaces places(task.target.front_end());
  task::Hooks hooks;
  hooks.on_progress = on_progress;
  hooks.describes_paths = !settings.only_path;
  hooks.on_path = [&](const Config& ended, task::Desk& desk) {
    if (++number != settings.only_path.value_or(number)) return;
    if (ended.outcome().kind == semantics::OutcomeKind::excluded) return;
    if (ended.is_deferred()) {
      using enum report::Formulas;
      auto [path, start] =
          desk.describe_with_start(ended, settings.with_whole_paths ? whole : shortened);
      path.number = number;
      return made.paths.push_back(charged_effects(start, std::move(path)));
    }
    const Config shown = desk.settled(ended), start = at_start(ended, desk);
    const auto described = [&](const Config& c) {
      return report::describe(places, desk.terms(), number, c);
    };
    const report::HeapPicture unsettled = described(ended).heap;
    const auto effects_of = [&](std::pair<report::PathFinding, report::HeapPicture> both) {
      both.first.number = number;
      mark_unwritten(both.first.heap, unsettled);
      return charged_effects(both.second, std::move(both.first));
    };
    made.paths.push_back(effects_of({described(shown), described(start).heap}));
    if (settings.with_whole_paths && !task.input)
      made.whole_paths.push_back(
          effects_of(report::describe_whole(places, desk.terms(), ended, shown, start)));
  };
  made.tail = task::explored(task, {}, hooks);
  return made;
}

}  // namespace heapsum::effects
