// SPDX-License-Identifier: Apache-2.0
#include "unfolding.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include <heapsum/report/describe.hpp>
#include <heapsum/semantics/deferred.hpp>
#include <heapsum/syntax/assumptions.hpp>
#include <heapsum/syntax/keeping.hpp>
#include <heapsum/task/folding.hpp>
#include <heapsum/task/larger_inputs.hpp>
#include <heapsum/unfold/any_size.hpp>

#include "initializers.hpp"

namespace heapsum::task {

unfold::Names names_of(const report::FrontEnd& source) {
  return {[&](syntax::MethodId m) { return source.method_name(m); },
          [&](syntax::ClassId of, syntax::FieldSlot f) { return source.field_name(of, f); },
          [&](const std::string& name) { return source.variable_name(name); }};
}

Result<unfold::Plan, std::string> plan_of(const programs::Target& target) {
  const auto source = target.front_end();
  syntax::Roles roles = source->roles();
  add_initial_state(target.program, roles);
  auto plan = unfold::plan_of(target.program, std::move(roles));
  if (plan) return std::move(plan).value();
  std::vector<std::string> obstacles;
  for (const unfold::Misfit& misfit : plan.error()) {
    const report::PlaceInSource at = report::describe(*source, misfit.where);
    obstacles.push_back(unfold::sentence_of(misfit, names_of(*source).method) +
                        (at.line == 0 ? "" : " at " + report::shown(at)));
  }
  return Failure{fmt::format("{}", fmt::join(obstacles, ", and "))};
}

namespace {

Result<unfold::Plan, std::string> plan_for(const Task& task) {
  const syntax::Program& program = task.program();
  if (!program.regions.empty()) return Failure{std::string("the program has regions")};
  semantics::Bounds bounds = task.bounds;
  bounds.k = semantics::kUnbounded;
  if (const std::string_view need = semantics::deferred::obstacle(program, bounds); !need.empty())
    return Failure{fmt::format("the program needs listed sets, for {}", need)};
  return plan_of(task.target);
}

/// A loop along one link has one shape for each length, so within small bounds it is cheaper to run it.
bool is_worth_unfolding(const unfold::Plan& plan, const semantics::Bounds& bounds) {
  constexpr std::uint32_t kFewNodes = 3;
  const bool walks_list = plan.links.size() == 1 && plan.other_passes.empty() &&
                          std::ranges::any_of(plan.recursions, [](const unfold::Recursion& one) {
                            return one.loop.has_value();
                          });
  return !plan.recursions.empty() && !plan.reads_bits && (!walks_list || bounds.k > kFewNodes);
}

/// A reference has a class that is never new there only as an alias of an object that was read. The trace lacks the objects that
/// the invariant has read, so their classes must be admitted as new.
void admit_objects_of_invariant(Unfolded& unfolded) {
  syntax::Program& body = unfolded.body;
  std::set<syntax::ClassId> read;
  for (const auto& [owner, slot] : unfolded.plan->fields)
    if (const syntax::Type type =
            syntax::field(body, syntax::ClassId(owner), syntax::FieldSlot(slot)).type.resolved;
        type.kind == syntax::Type::Kind::object)
      read.insert(body[type.of].concrete.begin(), body[type.of].concrete.end());
  for (const syntax::ClassId of : read)
    for (std::size_t above = 0; above < body.classes.size(); ++above)
      if (std::vector<syntax::ClassId>& concrete = body.classes[above].concrete;
          !body[of].is_stream && syntax::is_subclass(body, of, syntax::ClassId(above)) &&
          std::ranges::count(concrete, of) == 0)
        concrete.push_back(of);
}

}  // namespace

Task with_unfolding(Task task) {
  Settings& settings = task.settings;
  // A pass of `check` may ask for other settings than the user's.
  if (!syntax::has_assumptions(task.program()) ||
      settings.mode.policy != semantics::PolicyName::summary ||
      (settings.merge != explore::Merge::none && !settings.is_strategy_free) ||
      settings.sets == Sets::listed) {
    settings.invariant = Invariant::run;
    return task;
  }
  auto plan = plan_for(task);
  if (settings.is_strategy_free && (!plan || !is_worth_unfolding(plan.value(), task.bounds))) {
    settings.invariant = Invariant::run;
    return task;
  }
  if (plan) {
    settings.merge = explore::Merge::none;
    unfold::Plan found = std::move(plan).value();
    if (syntax::keeps_invariants(task.program()) && unfold::lacks_footprints(task.program(), found))
      found.is_tree =
          unfold::admits_only_trees(task.program(), found, names_of(*task.target.front_end()));
    Unfolded unfolded{syntax::without_assumptions(task.program()),
                      std::make_shared<const unfold::Plan>(std::move(found))};
    for (const syntax::MethodId m : unfolded.plan->invariants)
      unfolded.body.methods[m.index()].is_folded = true;
    admit_objects_of_invariant(unfolded);
    task.unfolded = std::make_shared<const Unfolded>(std::move(unfolded));
    return task;
  }
  task.why_not_unfolded = plan.error();
  task.bounds.counts_levels = true;
  const bool may_merge = !settings.limits.branch_bound && !settings.limits.max_pc &&
                         task.program().by_contract.empty();
  settings.invariant = may_merge ? Invariant::guard : Invariant::run;
  if (may_merge) settings.merge = explore::Merge::calls;
  return task;
}

explore::Keep confirming(const Task& task, unfold::Unfolder& unfolder) {
  // Even a path without a folded call may rest on a range, which holds only within the levels.
  const bool is_bounded =
      task.bounds.k != semantics::kUnbounded && !task.unfolded->plan->recursions.empty();
  return [&unfolder, is_bounded](semantics::Config& c, explore::Result& note) {
    note.heaps_left_out |= is_bounded;
    if (!c.ended() || c.outcome().kind == semantics::OutcomeKind::infeasible) return true;
    const guard::Answer answer = unfolder.confirm(c);
    if (answer == guard::Answer::unknown) c.unsure = guard::yes();
    return answer != guard::Answer::unsat;
  };
}

void add_folded(const Task& task, unfold::Unfolder& unfolder, const semantics::Config& ended,
                report::PathFinding& path) {
  const auto source = task.target.front_end();
  const unfold::Folded folded = unfolder.folded(ended, names_of(*source));
  for (const auto* calls : {&folded.calls, &folded.rechecks})
    for (const auto& [method, arguments, guard, result, levels] : *calls)
      path.folded.push_back({method, arguments, guard, result, levels, calls == &folded.rechecks});
  if (folded.may_be_larger)
    set_left_out(path, report::BindingBound{fmt::format("--k {}", task.bounds.k), false});
}

bool could_unfold(const Task& task) {
  const Limits& limits = task.settings.limits;
  if (task.settings.invariant == Invariant::unfold || !task.why_not_unfolded.empty() ||
      !syntax::has_assumptions(task.program()) || !limits.symbolic_null || !limits.symbolic_alias)
    return false;
  const auto plan = plan_for(task);
  return plan && !plan.value().recursions.empty();
}

}  // namespace heapsum::task
