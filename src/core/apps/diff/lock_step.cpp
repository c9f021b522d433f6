// SPDX-License-Identifier: Apache-2.0
#include "lock_step.hpp"

#include <numeric>

#include <fmt/format.h>

#include <heapsum/report/describe.hpp>
#include <heapsum/semantics/expansion.hpp>
#include <heapsum/task/desk.hpp>

namespace heapsum::diff {

namespace {

bisim::Side side(const task::Task& task, task::Desk& desk) {
  return bisim::side_of(task.program(), desk.machine(), desk.terms(), desk.solver());
}

/// Each state is copied and compared, which costs many times the step that led to it.
task::Work work_at(task::Desk& desk) {
  constexpr std::uint64_t kStepsOfState = 128;
  const semantics::RuleCounts& fired = desk.machine().fired();
  return desk.work(kStepsOfState * std::accumulate(fired.begin(), fired.end(), std::uint64_t{0}));
}

}  // namespace

Sides sides_of(const programs::Target& target, const Settings& settings) {
  task::Task both = task::task_of(target, settings.how).value();
  // Both sides use the same solver, so they would agree on its faults.
  both.confirms = !settings.certifies;
  Sides sides{both, both, std::string(word(settings.left)), std::string(word(settings.right))};
  sides.left.settings.mode.policy = settings.left;
  sides.right.settings.mode.policy = settings.right;
  sides.right.bounds.has_published_rule = settings.has_published_rule;
  if (settings.certifies) sides.left_name = "program";
  if (settings.left == settings.right) {
    sides.left_name += " (left)";
    sides.right_name += " (right)";
  }
  return sides;
}

Sides at_k(Sides sides, std::uint32_t k) {
  for (task::Task* one : {&sides.left, &sides.right}) {
    one->bounds.k = k;
    one->bounds.unwind = one->settings.limits.unwind.value_or(std::min(k + 1, one->bounds.unwind));
  }
  return sides;
}

std::pair<bisim::Side, bisim::Side> Machines::start() {
  return {side(sides.left, left), side(sides.right, right)};
}

void Machines::add_fired(semantics::RuleCounts& sum) {
  for (std::size_t rule = 0; rule < sum.size(); ++rule)
    sum[rule] += left.machine().fired()[rule] + right.machine().fired()[rule];
}

report::DiffFindings::Disagreement Machines::described(const bisim::Disagreement& d) {
  const syntax::Program& program = sides.left.program();
  bisim::Disagreement named = d;
  if (d.right && d.right->is_deferred()) {
    semantics::deferred::Expansion shown{*d.right, {}, {}};
    semantics::deferred::add_names(right.machine(), *d.right, shown);
    named.right = std::move(shown.state);
  }
  auto found = report::describe(program, named, {sides.left_name, left.terms()},
                                {sides.right_name, right.terms()});
  const auto heap = d.left ? left.input_of(*d.left) : right.input_of(*d.right);
  if (heap) found.heap = report::describe(program, *heap);
  return found;
}

std::optional<report::DiffFindings::Disagreement> Machines::solver_fault() {
  const auto of_left = left.solver().stats().wrong;
  const auto wrong = of_left ? of_left : right.solver().stats().wrong;
  if (!wrong) return std::nullopt;
  report::DiffFindings::Disagreement told{
      .what = fmt::format("the solver's layer for {} {}", wrong->layer,
                          wrong->given == guard::Answer::unsat
                              ? "refutes a query that has a model"
                              : "gives a model that does not satisfy its query")};
  told.parting.where = "in a query of " + (of_left ? sides.left_name : sides.right_name);
  if (wrong->place) {
    const report::PlaceInSource at = report::describe(*sides.left.target.front_end(),
                                                      syntax::ExprId(std::size_t{*wrong->place}));
    told.parting.where += fmt::format(", at or after {} {}", report::shown(at), at.text);
  }
  return told;
}

Walked walked(const Sides& sides, const OnPairs& on_progress, const bisim::Share& share) {
  Machines machines(sides);
  explore::Budget budget = sides.left.budget();
  if (const auto most = sides.left.settings.budget.work())
    budget.is_out_of_work = [&, most](std::uint64_t) {
      return work_at(machines.left) + work_at(machines.right) >= *most;
    };
  std::function<void(const bisim::Result&)> tell;
  if (on_progress) tell = [&](const bisim::Result& so_far) { on_progress(so_far.pairs); };
  auto [left, right] = machines.start();
  Walked walk{
      bisim::check(sides.left.program(), std::move(left), std::move(right), budget, tell, share)};
  machines.add_fired(walk.fired);
  if (const auto d = std::exchange(walk.counts.disagreement, std::nullopt))
    walk.disagreement = machines.described(*d);
  else
    walk.disagreement = machines.solver_fault();
  return walk;
}

}  // namespace heapsum::diff
