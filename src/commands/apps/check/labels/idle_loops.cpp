// SPDX-License-Identifier: Apache-2.0
#include "idle_loops.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <ranges>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/blame/cause.hpp>
#include <heapsum/java/resolve.hpp>
#include <heapsum/naming/named_places.hpp>
#include <heapsum/task/clauses.hpp>
#include <heapsum/task/desk.hpp>

#include "idle_run.hpp"
#include "java/origins.hpp"
#include "java/reached.hpp"
#include "java/typed_input.hpp"

namespace heapsum::check {

namespace {

constexpr Work kWorkOfIdleSearch = 1'000'000;
// An idle iteration consults no input, so only this limit cuts its path.
constexpr std::uint32_t kMostForcedIterations = 300;
constexpr std::uint64_t kStepsBeyondCut = 5'000;
constexpr std::size_t kMostCalleesWithLoops = 1000, kMostReplaysOfLoops = 3;
constexpr std::chrono::milliseconds kForIdleRun{1500};

/// The loops of the project that may have an idle iteration, and that nothing outside the call is meant to end.
class IdleLoops {
 public:
  explicit IdleLoops(const programs::Project& project)
      : hierarchy_(project.class_path(), analysis::no_built_in),
        code_(hierarchy_, project.all_classes()) {}

  std::vector<IdleLoop> behind(const programs::Entry& entry) {
    const std::size_t bracket = entry.method.find('(');
    if (bracket == std::string::npos) return {};
    const auto start = hierarchy_.method(entry.owner, entry.method.substr(0, bracket),
                                         entry.method.substr(bracket));
    if (!start) return {};
    const analysis::Reach how{.edges = analysis::kEvidentCalls,
                              .most = kMostCalleesWithLoops,
                              .admits = [&](const analysis::Target& callee) {
                                return code_.is_own(callee.to.owner->name);
                              }};
    std::vector<IdleLoop> all;
    for (const classfile::MethodPlace& m : code_.reached({*start}, how).found)
      all.append_range(in(m));
    return all;
  }

 private:
  const std::vector<IdleLoop>& in(const classfile::MethodPlace& method) {
    const auto [known, is_new] = by_method_.try_emplace(method.method);
    if (!is_new) return known->second;
    for (const analysis::Loop& loop : loops_of(code_, method))
      if (auto progress = progress_unless_idle(code_, loop); progress && !open_end_of(code_, loop))
        known->second.push_back({loop, *std::move(progress)});
    return known->second;
  }

  classfile::Hierarchy hierarchy_;
  analysis::CallGraph code_;
  std::map<const classfile::Method*, std::vector<IdleLoop>> by_method_{};
};

/// Explores one method, and runs the input of each path that was cut in such a loop.
class IdleSearch {
 public:
  IdleSearch(const task::Task& task, const Java& java, const std::vector<IdleLoop>& loops)
      : task_(task),
        program_(task.program()),
        java_(java),
        desk_(task),
        places_(program_, java_of(task.target), java.libraries),
        open_(lowered_loops(*places_.java(), loops)) {}

  /// Returns the unsupported expressions at which paths have ended.
  lower::Need run(std::vector<report::Defect>& found) {
    lower::Need need;
    explore::Hooks hooks;
    hooks.on_path = [&](std::uint64_t, const semantics::Config& path) {
      const semantics::Outcome& end = path.outcome();
      if (end.kind == semantics::OutcomeKind::unsupported) need.ends.insert(end.where);
      if (end.bound != semantics::Bound::iterations) return;
      std::erase_if(open_, [&](const LoweredLoop& loop) {
        auto d = defect_of(path, loop);
        if (!d) return false;
        found.push_back(*std::move(d));
        return true;
      });
    };
    hooks.keep = desk_.keep();
    const bool has_loops = !open_.empty();
    hooks.is_enough = [&](const explore::Result& so_far) {
      return (has_loops && open_.empty()) || replays_ >= kMostReplaysOfLoops ||
             desk_.work(so_far.steps) + concrete_steps_ > task_.settings.budget.work();
    };
    desk_.search(desk_.budget(), hooks, {});
    return found.empty() ? need : lower::Need{};
  }

 private:
  std::optional<report::Defect> defect_of(const semantics::Config& path, const LoweredLoop& loop) {
    const auto stack_of = [&](const std::optional<semantics::InputHeap>& input) {
      concrete_steps_ += path.steps;
      return input ? idle_stack(program_, *input, loop, path.steps + kStepsBeyondCut)
                   : std::vector<explore::Active>();
    };
    if (stack_of(desk_.any_input_of(path)).empty()) return {};
    const java::JavaView& view = *places_.java();
    const auto input = desk_.input_of(with_typed_contents(view, desk_.solver(), path));
    const std::vector<explore::Active> stack = stack_of(input);
    if (stack.empty()) return {};
    report::Defect d = described(*input, loop);
    d.cause = blame::cause_at(view, *input, stack);
    d.cause->null_arguments = blame::null_arguments(program_, path);
    return is_confirmed(d) ? std::optional(std::move(d)) : std::nullopt;
  }

  report::Defect described(const semantics::InputHeap& input, const LoweredLoop& loop) {
    report::Defect d{};
    d.kind = semantics::OutcomeKind::cut;
    d.where = task::as_written(task_.target, places_[loop.head]);
    d.entry = places_.entry();
    d.condition = {"the input is this counterexample"};
    d.input = report::describe(places_, input);
    d.heap = d.input->java->picture;
    d.scenario = java::scenario_of(*places_.java(), input);
    d.scenario.outcome = {java::Outcome::Kind::never_ends};
    d.scenario.kept.clear();
    const std::string values = report::in_one_line(*d.input);
    d.call = fmt::format(
        "{}({}){}{}", d.entry,
        fmt::join(d.scenario.call.arguments | std::views::transform(&java::Argument::name), ", "),
        values.empty() ? "" : " with ", values);
    d.replayed_on = "the concrete machine";
    return d;
  }

  /// As for any defect, the concrete machine decides alone where no JVM can run.
  bool is_confirmed(report::Defect& d) {
    using enum jvm::Ending::Kind;
    if (java_.machine == nullptr) return true;
    const jvm::Ending end =
        java_.machine->run(d.scenario, *java_of(task_.target), kForIdleRun, java_.patience);
    d.is_on_jvm = end.kind == timed_out || end.exception == "java.lang.OutOfMemoryError";
    if (d.is_on_jvm) d.replayed_on += " and a Java virtual machine";
    if (d.is_on_jvm || end.kind == absent || end.kind == no_cage) return true;
    ++replays_;
    return false;
  }

  const task::Task& task_;
  const syntax::Program& program_;
  const Java& java_;
  task::Desk desk_;
  report::NamedPlaces places_;
  std::vector<LoweredLoop> open_;
  Work concrete_steps_ = 0;
  std::size_t replays_ = 0;  // that did not confirm a loop
};

std::optional<task::Task> task_of_idle_search(const programs::Target& target, task::Settings how,
                                              task::Deadline end) {
  std::erase_if(how.limits.scope, [&](const auto& bound) {
    return bound.first != "*" &&
           !std::ranges::contains(target.program.classes, bound.first, &syntax::Class::name);
  });
  how.merge = explore::Merge::none;
  how.budget.bookmark = nullptr;
  how.budget.work_share = std::min(kWorkOfIdleSearch, how.budget.work().value_or(~Work{0}));
  auto made = task::task_of(target, how);
  if (!made) return {};
  task::Task task = std::move(made).value();
  task.deadline = end;
  task.bounds.forced_rounds = std::min(task.bounds.forced_rounds, kMostForcedIterations);
  return task;
}

}  // namespace

void add_idle_loops(Supply& supply, const Settings& settings, task::Deadline end,
                    jvm::Machine* java, std::vector<CheckedMethod>& checked) {
  const programs::Project* project = supply.list().project.get();
  if (project == nullptr || !counts_endless_loops(settings)) return;
  IdleLoops idle(*project);
  const Budget budget = settings.how.budget.until(end);
  for (std::size_t at = 0; at < checked.size() && !budget.is_over(); ++at) {
    const programs::Entry entry = entry_at(supply, at);
    const std::vector<IdleLoop> loops = idle.behind(entry);
    if (loops.empty() || std::ranges::any_of(failures_by_calls(supply, at, settings),
                                             &report::Defect::is_endless_loop))
      continue;
    if (java != nullptr) java->use(project->place_of(entry.owner).class_path);
    std::vector<report::Defect> found;
    supply.of(at).serve(end, [&](const auto& target) {
      const auto task = task_of_idle_search(*target, settings.how, end);
      const Java replays{.machine = java,
                         .patience = budget.extended(2 * kForIdleRun),
                         .libraries = library_classes(*project, *target)};
      return task ? IdleSearch(*task, replays, loops).run(found) : lower::Need{};
    });
    for (report::Defect& d : found)
      checked[at].table.add(verdict::Confirmed{std::move(d), verdict::Confirmed::By::sample});
    supply.make_room(at);
  }
}

}  // namespace heapsum::check
