// SPDX-License-Identifier: Apache-2.0
#include <heapsum/apps/check/check.hpp>

#include <algorithm>
#include <array>
#include <iterator>
#include <map>
#include <memory>
#include <ranges>

#include <fmt/format.h>

#include <heapsum/apps/check/brief_scans.hpp>
#include <heapsum/projects/java_subject.hpp>
#include <heapsum/verdict/findings.hpp>

#include "contents/claims.hpp"
#include "grounds/audit.hpp"
#include "grounds/functions.hpp"
#include "grounds/grounds.hpp"
#include "java/origins.hpp"
#include "java/reached.hpp"
#include "keeping/calls/kept_by_calls.hpp"
#include "keeping/verdicts.hpp"
#include "labels/idle_loops.hpp"
#include "made.hpp"
#include "passes.hpp"
#include "schedule.hpp"
#include "states/built_inputs.hpp"
#include "states/built_states.hpp"

namespace heapsum::check {

namespace {

using report::CheckFindings;
using report::Verdict;
using task::Clock;

/// Where invariants are looked for, a round has one such share of --timeout and --max-work.
constexpr std::size_t kShares = 5;

bool is_safe(const CheckedMethod& m) { return m.table.verdict() == Verdict::safe; }

/// Adds what no search of a method knows: the excuses, the audit, the subclasses, and the parts that were not read.
CheckFindings audited(std::vector<CheckedMethod> checked, const Settings& settings, Supply& supply,
                      const programs::TargetList& all, std::optional<BuiltInputs>& built) {
  for (CheckedMethod& m : checked) weigh_kept_defects(settings, m.table);
  std::vector<report::Defect*> defects;
  for (CheckedMethod& m : checked)
    std::ranges::copy(m.table.defects(), std::back_inserter(defects));
  mark_excused(settings, defects);
  const bool is_stopped = std::ranges::any_of(checked, &CheckedMethod::is_cut_short);
  Work work = 0;
  std::vector<verdict::Table> tables;
  for (CheckedMethod& m : checked) {
    work += m.work;
    tables.push_back(std::move(m.table));
  }
  audit(supply, all, tables);
  include_subclasses(supply.outlines(), tables);
  if (built) built->drop_open_callers(tables);
  for (const programs::LeftOut& part : supply.list().left_out)
    tables.push_back(verdict::unexplored(part.entry, part.why));
  CheckFindings f = verdict::conclusion(std::move(tables));
  if (settings.has_built_inputs) verdict::count_only_failing(f);
  f.work = work;
  f.is_stopped = is_stopped;
  return f;
}

/// Those that are not safe, again, where there are other invariants than before.
void again(const Again& assuming, const Settings& settings, jvm::Machine* java,
           std::vector<CheckedMethod>& checked, std::vector<report::FoundInvariants>& invariants) {
  std::vector<report::MethodCheck> rows;
  for (const CheckedMethod& m : checked) rows.push_back(m.table.row());
  auto second = assuming(rows);
  if (!second) {
    for (CheckedMethod& m : checked)
      if (!is_safe(m)) m.table.add(verdict::Note{second.error()});
    return;
  }
  Second with = std::move(second).value();
  const auto is_same = [](const auto& a, const auto& b) {
    return a.of == b.of && a.conditions == b.conditions;
  };
  if (std::ranges::equal(with.invariants, invariants, is_same)) return;
  Supply supply(with.targets, settings.how.budget.of_run);
  std::vector<CheckedMethod> more = check_all(supply, settings, {java});
  for (std::size_t i = 0; i < more.size(); ++i) {
    if (more[i].is_stopped() || supply.has_failed()) continue;
    for (const report::FoundInvariants& found : with.invariants)
      more[i].table.add(
          verdict::Premise{found.verdict, found.verdict,
                           fmt::format("the invariants of {} hold within bounds", found.of)});
    checked[with.instead_of[i]] = std::move(more[i]);
  }
  std::ranges::move(with.invariants, std::back_inserter(invariants));
}

/// The JVM for all replays of a run; null where nothing is replayed on one.
std::unique_ptr<jvm::Machine> machine_for(const programs::TargetList& targets,
                                          const Settings& settings) {
  if (!targets.java || settings.trust == jvm::Trust::off) return nullptr;
  const programs::JavaPlace& place = targets.project->place();
  if (settings.scans != nullptr)
    return std::make_unique<jvm::Machine>(settings.scans->machine(), place.class_path);
  return std::make_unique<jvm::Machine>(place.home, place.class_path, settings.trust);
}

Settings for_one_round(Settings settings) {
  settings.how.budget.timeout_seconds /= kShares;
  settings.how.budget.divide_work(kShares);
  return settings;
}

/// Checks all methods, and those that are not safe again under each kind of invariants.
std::vector<CheckedMethod> in_rounds(Supply& supply, const Settings& settings, const Means& means,
                                     const std::vector<Again>& assuming,
                                     std::vector<report::FoundInvariants>& invariants) {
  const Settings how = assuming.empty() ? settings : for_one_round(settings);
  std::vector<CheckedMethod> checked = check_all(supply, how, means);
  for (const Again& next : assuming)
    if (!std::ranges::all_of(checked, is_safe) && !supply.has_failed())
      again(next, how, means.java, checked, invariants);
  return checked;
}

/// Callers can run a method that is not checked, so what other methods show of its lines covers only some of its inputs.
void reopen_lines_of(const programs::LeftOut& method, classfile::ClassPath& classes,
                     std::vector<report::Property>& properties) {
  const std::size_t dot = method.entry.rfind('.');
  std::string owner = method.entry.substr(0, dot);
  std::ranges::replace(owner, '.', '/');
  const auto file = classes.find(owner);
  if (dot == std::string::npos || !file || file.value() == nullptr) return;
  for (const classfile::Method* m :
       classes.methods_named(*file.value(), method.entry.substr(dot + 1)))
    for (report::Property& p : properties)
      if (m->code && p.where.file.ends_with(file.value()->source_file.value_or("")) &&
          std::ranges::count(m->code->line_numbers, p.where.line, &classfile::LineNumber::line) > 0)
        verdict::reopen(p);
}

void finish(CheckFindings& f, const programs::TargetList& targets, const Settings& settings,
            Clock::time_point begin) {
  for (const programs::LeftOut& method : targets.left_out)
    if (targets.java) reopen_lines_of(method, targets.java->classes(), f.properties);
  for (report::MethodCheck& m : f.methods)
    if (!settings.ignored.empty() && m.gate() <= Verdict::within_bounds)
      m.reasons.emplace_back("not checked: the kinds of defect that --property leaves out");
  // A crash may follow from a broken invariant.
  std::ranges::stable_partition(f.defects, [](const report::Defect& d) {
    return d.kind == report::OutcomeKind::invariant && !d.made_by.empty();
  });
  f.has_built_inputs = settings.has_built_inputs;
  f.counts_only_bugs = settings.counts_only_bugs;
  f.suits_built_inputs = f.defects.empty() || suits_built_inputs(targets);
  f.tool_version = task::tool_version();
  f.solver_version = task::solver_version();
  f.file = targets.file;
  f.seconds = std::chrono::duration<double>(Clock::now() - begin).count();
}

/// Labels the defects of these methods.
void label_defects(const std::vector<std::size_t>& methods, std::vector<CheckedMethod>& checked,
                   const std::function<void(CheckFindings&)>& label) {
  CheckFindings found;
  for (const std::size_t at : methods)
    for (report::Defect* d : checked[at].table.defects()) found.defects.push_back(std::move(*d));
  label(found);
  auto told = found.defects.begin();
  for (const std::size_t at : methods)
    for (report::Defect* d : checked[at].table.defects()) *d = std::move(*told++);
}

/// Labels the defects of each class, and with --calls tells them which calls lead to them.
void label_classes(Supply& supply, const Settings& settings, Clock::time_point begin,
                   jvm::Machine* java, std::vector<CheckedMethod>& checked) {
  const programs::TargetList& list = supply.list();
  const programs::Project* project = list.is_project() ? list.project.get() : nullptr;
  std::map<std::string, std::vector<std::size_t>> failing;
  for (std::size_t at = 0; at < checked.size(); ++at)
    if (checked[at].has_defect())
      failing[project != nullptr ? list.methods[at].owner : ""].push_back(at);
  const task::Deadline end = task::deadline_of(settings.how.budget.timeout_seconds, begin);
  for (const auto& [owner, methods] : failing) {
    programs::Targets targets = supply.targets(methods, end);
    if (targets.methods.empty()) continue;
    if (project != nullptr) targets.java = project->subject(owner);
    label_defects(methods, checked, [&](CheckFindings& found) {
      tell_what_makes(targets, settings, begin, java, found, project);
    });
  }
}

/// Adds what the verdicts rest on, and the sources that the report quotes.
void add_grounds(CheckFindings& f, const Supply& supply, const programs::TargetList& targets,
                 const Settings& settings, const std::set<report::TrustedFact>& trusted,
                 std::optional<BuiltInputs>& built) {
  f.grounds = grounds_of(supply.outlines(), targets.project.get(), f.methods);
  add_grounds_of_keeps(targets, settings, f);
  for (const report::TrustedFact& fact : trusted)
    if (std::ranges::count(f.grounds.trusted, fact.name, &report::TrustedFact::name) == 0)
      f.grounds.trusted.insert(fact);
  for (const report::MethodCheck& m : f.methods)
    if (m.induction && f.grounds.is_java)
      f.grounds.trusted.insert(m.induction->trusted.begin(), m.induction->trusted.end());
  if (built) built->add_grounds(f.grounds);
  if (targets.project && targets.project->has_all_entries() && f.gate() <= Verdict::within_bounds)
    f.grounds.unchecked.merge(wrapped_references(*targets.project));
  if (targets.java) lead_overflows(targets, f);
  f.sources =
      targets.is_project() ? source_files(*targets.project, f) : source_files(supply.outlines(), f);
}

/// A counterexample has the names of the program that was searched, so its test needs that program.
programs::Targets shown_on_page(Supply& supply, const std::vector<CheckedMethod>& checked,
                                task::Deadline end) {
  programs::Targets all{.file = supply.list().file, .java = supply.list().java};
  for (std::size_t at = 0; at < checked.size() && !supply.list().is_project(); ++at)
    if (at == 0 || checked[at].has_defect())
      if (const auto target = supply.of(at).code(end)) all.methods.push_back(*target.value());
  return all;
}

/// The state of one check, and its steps.
struct Run {
  const programs::TargetList& targets;
  const Settings& settings;
  const std::vector<Again>& assuming;
  cluster::Job* job;
  programs::Targets* for_page;
  const Clock::time_point begin = Clock::now(), start = begin - targets.took;
  const task::Deadline end = task::deadline_of(settings.how.budget.timeout_seconds, start);
  const std::unique_ptr<jvm::Machine> java = machine_for(targets, settings);
  std::optional<BuiltInputs> built =
      settings.has_built_inputs
          ? std::optional<BuiltInputs>(std::in_place, targets, settings, end, java.get())
          : std::nullopt;
  Supply supply{built ? built->stateless() : targets, settings.how.budget.of_run};
  std::optional<KeptByCalls> by_calls{};
  std::set<std::size_t> broken{};
  std::vector<CheckedMethod> checked{};
  std::vector<report::FoundInvariants> invariants{};
  std::set<report::TrustedFact> trusted{};
  std::vector<std::string> built_claims{}, contents_gaps{};

  void walk_first() { broken = by_calls.emplace(targets, settings, end, java.get()).walk_first(); }
  void test_laws() { by_calls.value().test_laws(); }
  void search() {
    checked = in_rounds(supply, settings, {java.get(), job, broken}, assuming, invariants);
    if (for_page != nullptr && !supply.has_failed())
      *for_page = shown_on_page(supply, checked, end);
  }
  void find_idle_loops() { add_idle_loops(supply, settings, end, java.get(), checked); }
  void walk_last() { by_calls.value().add_walks(checked); }
  void label() { label_classes(supply, settings, start, java.get(), checked); }
  void scan_suspects() { add_reached(supply, settings, checked); }
  void check_lambdas() { trusted = judge_functions(supply, settings, start, checked); }
  void search_states() { add_built_states(supply, settings, end, java.get(), checked); }
  void search_kept_states() { built_claims = by_calls.value().add_states(checked); }
  void add_laws() { by_calls.value().add_laws(checked); }
  void prove_contents() {
    if (!pass::kContents.runs()) return;
    ContentsFindings found = add_contents(supply, settings, end, checked);
    contents_gaps = std::move(found.gaps);
    trusted.merge(found.trusted);
  }
  void give_paths() {
    for (std::size_t at = 0; supply.list().is_project() && at < checked.size(); ++at)
      relocate(*supply.list().project, supply.outlines().methods[at], checked[at].table);
  }
  void check_built() { checked.append_range(built.value().check() | std::views::as_rvalue); }

  CheckFindings findings() {
    CheckFindings f = audited(std::move(checked), settings, supply, targets, built);
    f.invariants = std::move(invariants);
    f.built_claims = std::move(built_claims);
    f.contents_gaps = std::move(contents_gaps);
    f.requires_contents = settings.requires_contents;
    add_grounds(f, supply, targets, settings, trusted, built);
    finish(f, targets, settings, begin);
    return f;
  }
};

struct Step {
  enum class For : std::uint8_t { all, java, java_with_keeps, built_inputs };
  void (Run::*take)();
  For only;

  [[nodiscard]] bool applies_to(const Run& run) const {
    switch (only) {
      case For::all: return true;
      case For::java: return run.targets.java != nullptr;
      case For::java_with_keeps: return run.targets.project && run.targets.project->wanted().keeps;
      case For::built_inputs: return run.built.has_value();
    }
    std::unreachable();
  }
};

constexpr auto kRunSteps = std::to_array<Step>({
    {&Run::walk_first, Step::For::java_with_keeps},
    {&Run::test_laws, Step::For::java_with_keeps},
    {&Run::search, Step::For::all},
    {&Run::find_idle_loops, Step::For::java},
    {&Run::walk_last, Step::For::java_with_keeps},
    {&Run::label, Step::For::java},
    {&Run::scan_suspects, Step::For::java},
    {&Run::check_lambdas, Step::For::java},
    {&Run::search_states, Step::For::java},
    {&Run::search_kept_states, Step::For::java_with_keeps},
    {&Run::add_laws, Step::For::java_with_keeps},
    {&Run::prove_contents, Step::For::all},
    {&Run::give_paths, Step::For::java},
    {&Run::check_built, Step::For::built_inputs},
});

}  // namespace

Result<report::CheckFindings, std::string> judged(const programs::TargetList& targets,
                                                  const Settings& settings,
                                                  const std::vector<Again>& assuming,
                                                  cluster::Job* job, programs::Targets* for_page) {
  Run run{targets, settings, assuming, job, for_page};
  for (const Step& step : kRunSteps) {
    if (step.applies_to(run)) (run.*step.take)();
    if (step.take == &Run::search && run.supply.has_failed()) return Failure{run.supply.error()};
  }
  return run.findings();
}

}  // namespace heapsum::check
