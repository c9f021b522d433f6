// SPDX-License-Identifier: Apache-2.0
#include "attempts.hpp"

#include <algorithm>
#include <new>
#include <utility>

#include <fmt/format.h>

#include <heapsum/apps/check/sources.hpp>

#include <heapsum/apps/check/unkept.hpp>
#include <heapsum/attempts/lowering_account.hpp>
#include <heapsum/naming/named_places.hpp>
#include <heapsum/syntax/keeping.hpp>

#include "keeping/calls/valid_input.hpp"
#include "keeping/constants.hpp"
#include "keeping/on_trees.hpp"
#include "keeping/other_passes.hpp"
#include "keeping/thrown_classes.hpp"
#include "keeping/whole_inputs.hpp"
#include "keeping/writing_checker.hpp"

#include "../java/origins.hpp"
#include "analyses.hpp"
#include "method.hpp"

namespace heapsum::check {

namespace {

using task::Clock;
using task::Deadline;

constexpr std::chrono::milliseconds kForReplays{1500};  // beyond --timeout
// Of a call in Java. To fill its stack takes one.
constexpr Clock::duration kShortestCall = std::chrono::seconds(2);
constexpr Clock::duration kLongestCall = std::chrono::seconds(10);
constexpr int kPartOfTime = 10;  // that a call may take of --timeout

/// Nobody has asked for unfolding, and it has left a path undecided that no proof covers.
bool needs_run(const task::Settings& how, const CheckedMethod& m) {
  return how.is_strategy_free && how.invariant == task::Invariant::unfold && m.table.search() &&
         m.table.search()->row.options.invariant == task::word(how.invariant) && !m.is_late &&
         !m.table.search()->row.has_other_passes &&
         m.table.open().gaps.contains(report::Gap::Kind::undecided) &&
         std::ranges::none_of(m.table.confirmed(), [](const verdict::Confirmed& failure) {
           return failure.defect.kept.refusal.empty();
         });
}

}  // namespace

void go_on_with(CheckedMethod later, CheckedMethod& kept) {
  using enum verdict::Table::Inherited;
  using enum report::Gap::Kind;
  const auto gaps = later.table.open().gaps;
  const bool has_doubt = gaps.contains(stub) || gaps.contains(missing_input) ||
                         later.table.confirmed().size() > kept.table.confirmed().size();
  if (later.is_late && !gaps.empty() && !has_doubt && kept.table.open().gaps.empty())
    return kept.table.inherit(std::move(later.table), new_defects);
  later.table.inherit(std::move(kept.table), later.is_stopped() ? all_failures : new_defects);
  kept = std::move(later);
}

Attempts::Attempts(Supply& targets, const Settings& settings, Replays replays,
                   task::Reporter& reporter)
    : targets_(targets),
      settings_(settings),
      reporter_(reporter),
      end_(replays.end),
      java_{replays.machine, settings.how.budget.until(end_).extended(kForReplays),
            std::chrono::ceil<std::chrono::milliseconds>(
                end_ ? std::clamp((*end_ - Clock::now()) / kPartOfTime, kShortestCall, kLongestCall)
                     : kLongestCall)} {
  const programs::TargetList& list = targets.list();
  if (java_.machine != nullptr) java_.machine->use(list.project->place().class_path);
}

bool Attempts::is_over(Deadline deadline) const {
  return settings_.how.budget.until(deadline).is_expired() || targets_.has_failed();
}

CheckedMethod Attempts::searched(std::size_t at, task::Settings how, Deadline deadline,
                                 Beyond beyond, Effort induction, Deadline end_of_proofs) {
  const programs::TargetList& list = targets_.list();
  if (is_over(end_)) return not_begun(at);
  beyond.ignored = settings_.ignored;
  beyond.assumes_separation = settings_.assumes_separation;
  beyond.takes_turns = how.budget.max_paths != settings_.how.budget.max_paths;
  beyond.excuses_by_label =
      settings_.failing && !(settings_.failing->contains(report::Label::rejected_argument) &&
                             settings_.failing->contains(report::Label::null_argument));
  CheckedMethod best;
  Work spent = 0;
  bool is_late = false;
  task::LoweringAccount lowering(how.budget.work() && beyond.most ? beyond.most
                                                                  : how.budget.work());
  if (list.project) reporter_.doing("lowering " + list.methods[at].shown());
  const auto served = targets_.of(at).serve(deadline, [&](const auto& target) -> lower::Need {
    is_late = list.project && is_over(deadline);
    if (is_late) return {};
    CheckedMethod now = adapted(at, *target, how, deadline, beyond, induction, end_of_proofs);
    beyond.shown.reset();  // it names expressions of this program
    how.budget.spend(now.work);
    spent += now.work;
    if (how.budget.work()) now.work = spent;
    go_on_with(std::move(now), best);
    // The next program must not depend on the clock.
    if (best.is_late || best.is_out_of_work || !lowering.affords_more_than(target->program))
      return {};
    return {best.unsupported};
  });
  if (!served.last)
    go_on_with({verdict::unexplored(list.methods[at].shown(),
                                    served.last.error().substr(0, served.last.error().find('\n')))},
               best);
  if (is_late || served.is_late) {
    if (!best.table.search() && !best.has_defect()) best = not_begun(at);
    best.has_unexplored = best.is_late = true;
  }
  return best;
}

/// Repeats a search that has shown that the method needs another strategy, or a valid input from beyond the bounds.
CheckedMethod Attempts::adapted(std::size_t at, const programs::Target& target, task::Settings how,
                                Deadline deadline, Beyond beyond, Effort induction,
                                Deadline end_of_proofs) {
  std::unique_lock lock(mutex_);
  Needs& needs = needs_[at];
  lock.unlock();
  for (Work spent = 0;;) {
    if (needs.runs_invariant) how.invariant = task::Invariant::run;
    beyond.has_valid_input = needs.has_built_input.value_or(false);
    CheckedMethod m = once(at, target, how, deadline, beyond, induction, end_of_proofs);
    spent = m.work += spent;
    if (needs_run(how, m)) {
      needs.runs_invariant = true;
      beyond.shown = m.shown;
    } else if (m.lacks_valid_input && !needs.has_built_input && targets_.list().project) {
      const std::lock_guard one_api(mutex_);
      needs.has_built_input =
          builds_valid_input(*targets_.list().project, target, settings_.how.budget, end_);
      if (!*needs.has_built_input) return m;
    } else {
      return m;
    }
  }
}

CheckedMethod Attempts::once(std::size_t at, const programs::Target& target, task::Settings how,
                             Deadline deadline, const Beyond& beyond, Effort induction,
                             Deadline end_of_proofs) {
  std::erase_if(how.limits.scope, [&](const auto& bound) {
    return bound.first != "*" &&
           std::ranges::count(target.program.classes, bound.first, &syntax::Class::name) == 0;
  });
  task::Task task = task::task_of(target, how).value();
  task.deadline = deadline;
  if (beyond.most) task.effort = task::kBriefEffort;
  task.bounds.forces_closed_rounds &= !beyond.is_last_resort;
  const programs::TargetList& list = targets_.list();
  const std::shared_ptr<jvm::Machine> other = machine_of(target);
  Java java = java_;
  if (other) java.machine = other.get();
  if (list.java)
    java.libraries = list.is_project() ? library_classes(*list.project, target)
                                       : library_classes(*list.java, target);
  verdict::Table early;
  java.on_confirmed = [&](const report::Defect& d) {
    early.add(verdict::Confirmed{d});
    announce(at, target, {d});
  };
  if (beyond.opinion_on) java.on_confirmed = {};
  CheckedMethod checked;
  try {
    checked.unsupported = code_for_other_passes(task, java, beyond, reporter_);
    checked.needs_code = !checked.unsupported.empty();
    if (checked.needs_code) {
      checked.table =
          verdict::unexplored(report::NamedPlaces(target.program, java_of(target)).entry(),
                              "its invariant needs more code than the limits allow");
      return checked;
    }
    checked = check_method(task, java, beyond, reporter_);
    confirm_on_whole_inputs(task, java, beyond, reporter_, checked);
    announce(at, target, defects_in(checked.table.confirmed()));
    add_first_refusals(task, java, beyond, reporter_, checked);
    if (end_of_proofs && syntax::keeps_invariants(target.program)) task.deadline = end_of_proofs;
    add_proofs_of_searched(task, beyond, induction, reporter_, checked);
    search_other_passes(task, java, beyond, reporter_, checked);
    if (!beyond.opinion_on) add_ownership(at, task, checked);
    if (auto premise = premise_of_writing_checker(task, settings_.accepted))
      checked.table.add(*std::move(premise));
    if (auto premise = list.java && java_of(target)
                           ? premise_of_constants(task, list.java->classes())
                           : std::nullopt)
      checked.table.add(*std::move(premise));
    if (auto premise = premise_of_thrown_classes(target, list, checked.table))
      checked.table.add(*std::move(premise));
  } catch (const std::bad_alloc&) {  // before or after the exploration, which ends by itself
    go_on_with({verdict::unexplored(report::NamedPlaces(target.program, java_of(target)).entry(),
                                    "memory ran out, and nothing is known of the method")},
               checked);
    checked.table.inherit(std::move(early), verdict::Table::Inherited::new_defects);
    checked.table.options() = task::shown_options(task);
  }
  // A brief try has a deadline even where the check has none.
  if (checked.table.search() && !end_) checked.table.options().timeout_seconds = {};
  return checked;
}

/// The verdict on paths has bounds of its own, so all attempts of a method share it.
void Attempts::add_ownership(std::size_t at, const task::Task& task, CheckedMethod& checked) {
  if (task.program().keeping.invariants.empty() || checked.is_replaced() || !checked.table.search())
    return;
  const Ownership ownership(task, unselected_.beside(task.target));
  const auto doubt = ownership.doubt(
      checked.table.open().is_proved && checked.shown ? checked.shown->by_size : SizeFacts{});
  if (!doubt) return;
  std::unique_lock lock(mutex_);
  std::optional<OwnershipVerdict>& known = ownership_[at];
  lock.unlock();
  if (!known || known->is_late || !known->deferred.empty()) {
    known = ownership.on_paths(*doubt, settings_.how.limits, settings_.accepted);
    checked.work += known->work;
  }
  checked.is_late |= known->is_late;
  checked.needs_code |= !known->deferred.empty();
  checked.unsupported.insert_range(known->deferred);
  if (known->premise) checked.table.add(*known->premise);
  if (known->breaks_separation) checked.table.note_sharing();
}

CheckedMethod Attempts::not_begun(std::size_t at) const {
  const task::Budget& budget = settings_.how.budget;
  CheckedMethod nothing{verdict::unexplored(
      targets_.list().methods[at].shown(),
      budget.of_run.is_cancelled()
          ? "it was interrupted before the exploration"
          : fmt::format("--timeout {} left no time for it", budget.timeout_seconds))};
  nothing.has_unexplored = nothing.is_late = true;
  return nothing;
}

/// In a project, a source with contracts has classes of its own. Returns null for all other targets.
std::shared_ptr<jvm::Machine> Attempts::machine_of(const programs::Target& target) {
  const programs::Project* project = targets_.list().project.get();
  if (java_.machine == nullptr || project == nullptr) return nullptr;
  const programs::JavaPlace& place = project->place_of(java_of(target)->entry_owner);
  if (place.class_path == project->place().class_path) return nullptr;
  const std::lock_guard lock(mutex_);
  if (place.class_path != other_class_path_)
    other_ = std::make_shared<jvm::Machine>(place.home, place.class_path, settings_.trust);
  other_class_path_ = place.class_path;
  return other_;
}

void Attempts::announce(std::size_t at, const programs::Target& target,
                        const std::vector<report::Defect>& found) {
  std::vector<report::Defect> shown = found;
  std::erase_if(shown, [](const report::Defect& d) { return is_unkept_assumption(d); });
  interim_.add(at, target, shown);
  if (!settings_.on_defect || shown.empty()) return;
  if (const auto& project = targets_.list().project)
    for (report::Defect& d : shown) {
      relocate(*project, target, d);
      d.where.file = openable_path(*project, d.where.file);
    }
  const std::lock_guard lock(mutex_);
  for (const report::Defect& d : shown)
    if (announced_.insert(fmt::format("{} {}", report::shown(d.where), word(d.kind))).second)
      settings_.on_defect(d);
}

}  // namespace heapsum::check
