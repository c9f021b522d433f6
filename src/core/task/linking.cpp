// SPDX-License-Identifier: Apache-2.0
#include <heapsum/task/linking.hpp>

#include <heapsum/task/desk.hpp>

namespace heapsum::task {

Result<programs::Target, std::string> read_for(const programs::Wanted& wanted,
                                               const Settings& settings) {
  constexpr Work kWorkOfProbes = 400'000, kWorkOfLowering = 100'000;
  // A heap file may name any class and field.
  if (settings.mode.policy == semantics::PolicyName::concrete)
    return programs::read(wanted, settings.budget.timeout_seconds);
  Settings brief = settings;
  brief.budget.work_share = kWorkOfProbes;
  const auto probe = [&](const programs::Target& part) -> programs::Probe::result_type {
    const auto task = task_of(part, brief);
    if (!task || brief.budget.work() == 0) return std::nullopt;
    Desk desk(task.value());
    std::set<syntax::ExprId> ends;
    const auto note_class_test = [&](const semantics::Event& e) {
      using enum semantics::Event::Kind;
      if (e.kind == dispatch || e.kind == class_test) ends.insert(e.where);
      return false;
    };
    desk.machine().remember(note_class_test);
    explore::Hooks hooks;
    hooks.keep = desk.keep();
    hooks.on_path = [&](std::uint64_t, const semantics::Config& c) {
      if (c.outcome().kind == semantics::OutcomeKind::unsupported) ends.insert(c.outcome().where);
      for (const semantics::Event& e : c.history.events()) note_class_test(e);
    };
    const explore::Result result = desk.search(desk.budget(), hooks, {});
    brief.budget.spend(kWorkOfLowering + desk.work(result.steps));
    if (result.stop != explore::Stop::finished) return std::nullopt;
    return ends;
  };
  return programs::read(wanted, settings.budget.timeout_seconds, probe);
}

}  // namespace heapsum::task
