// SPDX-License-Identifier: Apache-2.0
#include "ownership.hpp"

#include <algorithm>
#include <ranges>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/projects/targets.hpp>
#include <heapsum/report/describe.hpp>
#include <heapsum/syntax/keeping.hpp>
#include <heapsum/task/desk.hpp>
#include <heapsum/task/reasons.hpp>

#include "bounds/any_length.hpp"
#include "keeping/variant.hpp"
#include "one_run.hpp"
#include "proof.hpp"

namespace heapsum::check {

using semantics::Config;
using semantics::OutcomeKind;
using syntax::ExprId;

namespace {

constexpr task::Work kWorkOfOwnership = 1'000'000, kBriefWorkOfOwnership = 100'000;
constexpr std::uint64_t kStepsBeyondPath = 200'000;
constexpr std::uint32_t kMostDepthOfOwnership = 3;

/// The object itself has an unchecked mutator, or a public field holds an open part. That is said of the methods that may hand out
/// new objects, also by an initializer. An enum and Javalite have no others.
bool lets_callers_write(const Footprint& footprint) {
  const syntax::Program& program = footprint.program;
  const auto& ordinal = footprint.roles.ordinal;
  const bool is_enum = ordinal && is_subclass(program, footprint.of, ordinal->first);
  return (footprint.inherited || footprint.exposed) &&
         (footprint.asserts_result || is_enum || !program.is_from_class_files() ||
          may_make(program, program.entry, footprint.of));
}

task::Task lazily_within(const task::Task& task, const programs::Target& target,
                         task::Limits limits) {
  task::Settings how{.mode = {semantics::PolicyName::lazy, "lazy"}};
  how.limits = std::move(limits);
  how.limits.scope = task.settings.limits.scope;
  how.budget = task.settings.budget;
  how.budget.bookmark = nullptr;
  how.budget.max_paths.reset();
  task::Task lazy = task::task_of(target, how).value();
  lazy.deadline = task.deadline;
  lazy.bounds.counts_levels = task.unfolded || task.bounds.counts_levels;
  return lazy;
}

}  // namespace

task::Task lazily(const task::Task& task) { return lazily(task, task.target); }

task::Task lazily(const task::Task& task, const programs::Target& target) {
  task::Limits limits = task.settings.limits;
  limits.k = task.bounds.k;
  limits.unwind = task.bounds.unwind;
  return lazily_within(task, target, std::move(limits));
}

/// One search of the method. It ends at the first path that breaks the rule.
class Ownership::Search {
 public:
  Search(const Ownership& of, const task::Limits& limits, task::Work most)
      : of_(of), variant_(of.task_.target), task_(prepared(limits, most)), desk_(task_) {}

  void run(const task::BoundKinds& accepted) {
    explore::Hooks hooks;
    hooks.on_path = [&](std::uint64_t, const Config& c) { see(c); };
    hooks.is_enough = [&](const explore::Result&) { return finding || !deferred.empty(); };
    const explore::Result result = desk_.search(desk_.budget(), hooks, {});
    add(result, accepted);
    // The invariant of a new object may depend on a length, but the flow of references on a path does not.
    if (!finding && unasserted_.empty() && gaps.size() == 1 &&
        gaps[0].kind == report::Gap::Kind::arrays &&
        for_any_length(task_, kBriefWorkOfOwnership + 2 * desk_.work(steps_)).complete ==
            result.complete())
      gaps.clear();
    for (const OwnershipOfRun::Shared* shared : {&sentinels_, &behind_sentinels_})
      for (const auto& [f, write] : shared->written)
        if (!finding && shared->read.contains(f)) finding = write;
    for (Unasserted& object : unasserted_) assert_invariant(std::move(object), accepted);
    work = task::kWorkOfSetup + desk_.work(steps_);
  }

  [[nodiscard]] const semantics::Bounds& bounds() const { return task_.bounds; }

  std::optional<OwnershipOfRun::Finding> finding, invalid;
  std::vector<report::Gap> gaps;
  std::set<ExprId> deferred;
  explore::Stop stop = explore::Stop::finished;
  task::Work work = 0;

 private:
  struct Unasserted {
    Config path;
    semantics::Location object;
    ExprId allocation, assertion;
  };

  /// Adds an assertion of each invariant about the first variable. An intrinsic that selects a reference would not fork.
  task::Task prepared(const task::Limits& limits, task::Work most) {
    syntax::Program& program = variant_.target.program;
    for (syntax::Method& m : program.methods) m.is_intrinsic &= !m.result.resolved.is_reference();
    for (const Footprint& footprint : of_.footprints_)
      for (const syntax::MethodId m : footprint.invariants) {
        const bool is_static = program[m].kind == syntax::Method::Kind::of_class;
        if (program[m].parameters.size() != (is_static ? 1 : 0)) continue;
        const ExprId object = variant_.variable(syntax::LocalSlot(0U), footprint.of);
        const ExprId holds =
            is_static ? variant_.call(m, {}, {object}) : variant_.call(m, object, {});
        assertions_.emplace(&footprint, program.keeping.assertions.emplace_back(variant_.test(
                                            syntax::Assert{holds, syntax::Duty::invariant})));
      }
    task::Task lazy = lazily_within(of_.task_, variant_.target, limits);
    lazy.settings.budget.max_work = lazy.settings.budget.work_share = most;
    return lazy;
  }

  void add(const explore::Result& result, const task::BoundKinds& accepted) {
    steps_ += result.steps;
    if (stop == explore::Stop::finished) stop = result.stop;
    for (report::Gap& gap : task::gaps_of_search(task_, result, accepted))
      if (!std::ranges::contains(gaps, gap.kind, &report::Gap::kind))
        gaps.push_back(std::move(gap));
  }

  void leave_open(const std::optional<semantics::Outcome>& end) {
    if (end && deferred_in(task_.target).contains(end->where))
      deferred.insert(end->where);
    else if (!std::ranges::contains(gaps, report::Gap::Kind::undecided, &report::Gap::kind))
      gaps.push_back({report::Gap::Kind::undecided, "a path could not be followed to its end"});
  }

  /// One input stands for the path, and an empty array is no part. So each array gets a cell where the path allows that.
  Config with_cells(Config path) {
    const auto lengthen = [&](const semantics::Object& object) {
      if (!syntax::is_array(task_.program(), object.of)) return;
      const auto* length = std::get_if<guard::NumberTerm>(&object.fields[syntax::kLength.index()]);
      if (length == nullptr || length->is_literal()) return;
      const guard::Formula has_cell = !desk_.terms().less_equal(*length, guard::NumberTerm{});
      if (const guard::Verdict found = desk_.solver().ask(path.path, has_cell); found.model)
        path.path = path.path.with(has_cell, found.model);
    };
    for (std::size_t i = 0; i < path.heap.input_count(); ++i)
      lengthen(path.heap[semantics::Location::input(i)]);
    for (std::size_t i = 0; i < path.heap.made_count(); ++i)
      lengthen(path.heap[semantics::Location::made(i)]);
    return path;
  }

  void see(const Config& path) {
    const OutcomeKind kind = path.outcome().kind;
    if (kind == OutcomeKind::unsupported) return leave_open(path.outcome());
    if (!semantics::is_complete(kind) || finding) return;
    const auto input = desk_.any_input_of(with_cells(path));
    if (!input) return leave_open({});
    for (const Footprint& footprint : of_.footprints_) {
      OwnershipOfRun run =
          ownership_of_run(*of_.source_, footprint, *input, path.steps + kStepsBeyondPath);
      if (!run.is_input_separate) continue;
      if (!run.end || run.end->kind != kind) return leave_open(run.end);
      if (!finding) finding = std::move(run.finding);
      if (!finding && of_.is_selection_) finding = std::move(run.stale_write);
      sentinels_.merge(run.sentinels);
      behind_sentinels_.merge(run.behind_sentinels);
      const auto [first, last] = assertions_.equal_range(&footprint);
      for (const auto& [object, at] : run.unasserted)
        for (const ExprId assertion : std::ranges::subrange(first, last) | std::views::values)
          unasserted_.push_back({path, object, at, assertion});
    }
  }

  /// Goes on from the end of a path, since its numbers are still symbolic there. The path has allocated what its run has.
  void assert_invariant(Unasserted one, const task::BoundKinds& accepted) {
    if (invalid || stop != explore::Stop::finished) return;
    const syntax::Program& program = task_.program();
    Config& c = one.path;
    const syntax::Invoke& call = syntax::invariant_call(program, one.assertion);
    const syntax::ClassId of = program[call.of_class ? call.arguments[0] : call.object].type.of;
    if (one.object.index() >= c.heap.made_count() ||
        !is_subclass(program, c.heap[one.object].of, of))
      return leave_open({});
    c.kont = {};
    c.env = semantics::Environment(1);
    c.env.put(syntax::LocalSlot(0U), semantics::Reference(one.object));
    c.eval(one.assertion);
    explore::Hooks hooks;
    hooks.on_path = [&](std::uint64_t, const Config& end) {
      if (end.outcome().kind == OutcomeKind::unsupported) leave_open(end.outcome());
      if (end.outcome().kind == OutcomeKind::invariant)
        invalid = {one.allocation,
                   fmt::format("{} may fail on the new {}, which callers can get",
                               of_.source_->method_name(call.target), of_.source_->class_name(of))};
    };
    add(explore::explore(desk_.machine(), {std::move(c)}, desk_.budget(), hooks), accepted);
  }

  const Ownership& of_;
  Variant variant_;
  std::multimap<const Footprint*, ExprId> assertions_;
  task::Task task_;
  task::Desk desk_;
  std::vector<Unasserted> unasserted_;
  OwnershipOfRun::Shared sentinels_, behind_sentinels_;
  std::uint64_t steps_ = 0;
};

namespace {

/// The program of one method need not know a field that another one writes.
syntax::Roles with_writers(syntax::Roles roles, const std::set<syntax::FieldOf>& written) {
  for (const syntax::FieldOf& f : written)
    roles.writers.try_emplace(f, syntax::Roles::Writers::checked_code);
  return roles;
}

}  // namespace

Ownership::Ownership(const task::Task& task, const OthersKeepRule& others_keep_rule,
                     const std::set<syntax::FieldOf>& held)
    : task_(task),
      is_selection_(others_keep_rule != nullptr),
      roles_(with_writers(source_->roles(), held)),
      footprints_(footprints_of(task_.target, roles_, held, others_keep_rule)) {}

bool Ownership::is_widened() const {
  return std::ranges::any_of(footprints_, &Footprint::is_widened);
}

bool Ownership::has_parts() const {
  return std::ranges::any_of(footprints_, [](const Footprint& f) { return f.has_parts(); });
}

bool Ownership::is_separate(const semantics::InputHeap& input) const {
  return std::ranges::all_of(footprints_, [&](const Footprint& footprint) {
    return ownership_of_run(*source_, footprint, input, kStepsBeyondPath).is_input_separate;
  });
}

std::optional<Ownership::Doubt> Ownership::doubt(const SizeFacts& proved) const {
  std::optional<Doubt> of_stale;
  for (const Footprint& footprint : footprints_) {
    if (footprint.unread) return Doubt{*footprint.unread};
    if (lets_callers_write(footprint)) return Doubt{task_.program()[task_.program().entry].body};
    const OwnershipDoubts found =
        doubts_of_ownership(task_.target, footprint, proved.owned_parameters);
    if (found.of_rule) return Doubt{*found.of_rule};
    if (proved.writes_only_tree) continue;
    if (found.of_sentinel) return Doubt{*found.of_sentinel};
    if (found.of_stale && is_selection_) of_stale = {*found.of_stale, true};
  }
  return of_stale;
}

OwnershipVerdict Ownership::on_paths(Doubt doubt, const task::Limits& given,
                                     const task::BoundKinds& accepted) const {
  OwnershipVerdict all;
  const auto at = [&](ExprId e) { return report::shown(report::describe(*source_, e)); };
  const auto open = [&](const std::string& why, bool is_found) {
    all.why = why;
    all.breaks_separation = is_found || accepted.sharing;
    all.premise =
        accepted.sharing
            ? verdict::Premise::within_bounds(why + "; --accept sharing trusts separate-objects")
            : verdict::Premise{.sentence = why + "; if that is intended, give --accept sharing"};
  };
  for (const Footprint& footprint : footprints_)
    if (footprint.unread) {
      all.deferred = footprint.missing;
      open(fmt::format("{}: heapsum does not know all that the invariant reads",
                       at(*footprint.unread)),
           false);
      return all;
    } else if (const auto& f = footprint.exposed; f && lets_callers_write(footprint)) {
      open(fmt::format(
               "{}: the public field {} gives callers a part, which they may be able to write",
               at(doubt.at), source_->field_name(f->first, f->second)),
           true);
      return all;
    } else if (lets_callers_write(footprint)) {
      open(fmt::format("{}: the invariant reads a field of {}, which an inherited method writes "
                       "without a check",
                       at(doubt.at), source_->class_name(footprint.inherited->first)),
           false);
      return all;
    }
  const task::Work most =
      std::min(task_.settings.budget.max_work.value_or(kWorkOfOwnership),
               doubt.is_only_of_stale ? kBriefWorkOfOwnership : kWorkOfOwnership);
  task::Limits limits = given;
  for (std::uint32_t k = 1; k <= kMostDepthOfOwnership && all.work < most; ++k) {
    limits.k = given.k.value_or(k);
    Search search(*this, limits, most - all.work);
    search.run(accepted);
    all.work += search.work;
    all.deferred = std::move(search.deferred);
    all.is_late = search.stop == explore::Stop::timeout;
    if (search.invalid) {
      all.premise = verdict::Premise{
          .sentence = fmt::format("{}: {}", at(search.invalid->at), search.invalid->sentence)};
    } else if (search.finding) {
      open(fmt::format("{}: {}", at(search.finding->at), search.finding->sentence), true);
    } else if (doubt.is_only_of_stale) {
      all.deferred.clear();
    } else if (!all.deferred.empty()) {
      all.premise = verdict::Premise{
          .sentence = "the rule of ownership needs more code than the limits allow"};
      break;
    } else if (search.gaps.empty()) {
      all.premise.reset();
      all.breaks_separation = false;
    } else if (search.stop == explore::Stop::finished || k == 1) {
      const std::string why = fmt::format(
          "{}: the rule of ownership is not proved here, and was checked only with k {}, unwind "
          "{}: {}",
          at(doubt.at),
          search.bounds().k == semantics::kUnbounded ? "none" : std::to_string(search.bounds().k),
          search.bounds().unwind,
          fmt::join(search.gaps | std::views::transform(&report::Gap::sentence), "; "));
      all.breaks_separation = false;
      if (std::ranges::all_of(search.gaps, &report::Gap::is_accepted))
        all.premise = verdict::Premise::within_bounds(why);
      else
        open(why, false);
    }
    if (given.k || search.invalid || search.finding || search.stop != explore::Stop::finished ||
        !std::ranges::contains(search.gaps, report::Gap::Kind::heaps, &report::Gap::kind))
      break;
  }
  return all;
}

}  // namespace heapsum::check
