// SPDX-License-Identifier: Apache-2.0
#include <heapsum/apps/check/check.hpp>

#include <algorithm>
#include <iterator>
#include <map>
#include <memory>
#include <tuple>

#include <fmt/format.h>

#include <heapsum/programs/java_subject.hpp>
#include <heapsum/task/scheduler.hpp>

#include "grounds/grounds.hpp"
#include "grounds/verdict.hpp"
#include "java/origins.hpp"
#include "java/reached.hpp"
#include "made.hpp"
#include "schedule.hpp"

namespace heapsum::check {

namespace {

using report::CheckFindings;
using report::Verdict;
using task::Clock;

/// Where invariants are looked for, a round has one such share of --timeout and --max-work.
constexpr std::size_t kShares = 5;

/// By place, then kind.
using Key = std::tuple<std::string, std::uint32_t, std::uint32_t, std::string, std::string>;

template <typename T>
Key key(const T& found) {
  const report::PlaceInSource& where = found.where;
  return {where.file, where.line, where.column, std::string(word(found.kind)), where.text};
}

/// Fail before open before pass before not reached.
report::Standing worse(report::Standing a, report::Standing b) {
  using report::Standing;
  for (const Standing s : {Standing::fail, Standing::open, Standing::pass})
    if (a == s || b == s) return s;
  return Standing::not_reached;
}

auto weight(const report::Defect& d) {
  return std::pair(!d.is_warning, d.label == report::Label::bug);
}

/// What several methods found at one place is one finding.
CheckFindings together(std::vector<CheckedMethod> checked) {
  CheckFindings f;
  f.methods = methods_of(checked);
  f.verdict = verdict_of(checked);
  std::map<Key, report::Property> properties;
  std::map<Key, report::Defect> defects, unconfirmed;
  for (CheckedMethod& one : checked) {
    for (const report::Property& p : one.properties) {
      const auto [at, added] = properties.try_emplace(key(p), p);
      if (!added) at->second.standing = worse(at->second.standing, p.standing);
    }
    for (report::Defect& d : one.defects) {
      const auto [at, added] = defects.try_emplace(key(d), d);
      if (!added && weight(d) > weight(at->second)) at->second = std::move(d);
    }
    for (report::Defect& d : one.unconfirmed) unconfirmed.try_emplace(key(d), std::move(d));
    f.work += one.work;
    f.is_stopped |= one.is_cut_short;
  }
  for (auto& [at, p] : properties) {
    p.is_excused = defects.contains(at) && defects.at(at).is_warning;
    f.properties.push_back(std::move(p));
  }
  for (auto& [at, d] : unconfirmed)
    if (!defects.contains(at)) f.unconfirmed.push_back(std::move(d));
  for (auto& [at, d] : defects) f.defects.push_back(std::move(d));
  return f;
}

/// Adds the obligations that no exploration of a method has: those of subclasses, and the parts that were not read.
std::vector<CheckedMethod> all_obligations(std::vector<CheckedMethod> checked,
                                           const programs::Targets& outlines,
                                           const std::vector<programs::LeftOut>& left_out) {
  include_subclasses(outlines, checked);
  for (const programs::LeftOut& part : left_out)
    checked.push_back(open_obligation(part.entry, part.why));
  return checked;
}

/// The verdicts count every defect. The same rules without the excused defects give the exit code.
CheckFindings concluded(std::vector<CheckedMethod> checked, const Settings& settings,
                        const programs::Targets& outlines,
                        const std::vector<programs::LeftOut>& left_out) {
  mark_excused(settings, checked);
  const auto has_excused = [](const CheckedMethod& m) {
    return std::ranges::any_of(m.defects, &report::Defect::is_warning);
  };
  if (std::ranges::none_of(checked, has_excused))
    return together(all_obligations(std::move(checked), outlines, left_out));
  const auto rest = all_obligations(without_excused(checked), outlines, left_out);
  CheckFindings f = together(all_obligations(std::move(checked), outlines, left_out));
  f.excused =
      static_cast<std::size_t>(std::ranges::count_if(f.defects, &report::Defect::is_warning));
  f.apart_from_excused = verdict_of(rest);
  for (std::size_t n = 0; n < rest.size(); ++n) {
    report::MethodCheck& row = f.methods[n];
    row.apart_from_excused = verdict_of(rest[n]);
    for (const std::string& reason : rest[n].method.reasons)
      if (std::ranges::count(row.reasons, reason) == 0) row.reasons.push_back(reason);
  }
  return f;
}

/// Those that are not safe, again, where there are other invariants than before.
void again(const Again& assuming, const Settings& settings, jvm::Machine* java,
           std::vector<CheckedMethod>& checked, std::vector<report::FoundInvariants>& invariants) {
  auto second = assuming(methods_of(checked));
  if (!second) {
    for (CheckedMethod& m : checked)
      if (verdict_of(m) != Verdict::safe) m.method.reasons.push_back(second.error());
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
    if (more[i].is_stopped || supply.has_failed()) continue;
    for (const report::FoundInvariants& found : with.invariants)
      rest_on(found.verdict, fmt::format("the invariants of {} hold within bounds", found.of),
              more[i]);
    checked[with.instead_of[i]] = std::move(more[i]);
  }
  std::ranges::move(with.invariants, std::back_inserter(invariants));
}

/// The JVM for all replays of a run; null where nothing is replayed on one.
std::unique_ptr<jvm::Machine> machine_for(const programs::TargetList& targets,
                                          const Settings& settings) {
  if (!targets.java || settings.trust == jvm::Trust::off) return nullptr;
  const programs::JavaPlace& place =
      targets.project ? targets.project->place() : targets.java->place();
  return std::make_unique<jvm::Machine>(place.home, place.class_path, settings.trust);
}

Settings for_one_round(Settings settings) {
  settings.how.budget.timeout_seconds /= kShares;
  settings.how.budget.divide_work(kShares);
  return settings;
}

/// Checks all methods, and those that are not safe again under each kind of invariants.
std::vector<CheckedMethod> in_rounds(Supply& supply, const Settings& settings, Means means,
                                     const std::vector<Again>& assuming,
                                     std::vector<report::FoundInvariants>& invariants) {
  const Settings how = assuming.empty() ? settings : for_one_round(settings);
  std::vector<CheckedMethod> checked = check_all(supply, how, means);
  for (const Again& next : assuming)
    if (verdict_of(checked) != Verdict::safe && !supply.has_failed())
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
        p.standing = worse(p.standing, report::Standing::open);
}

void finish(CheckFindings& f, const programs::TargetList& targets, const Settings& settings,
            Clock::time_point begin) {
  for (const programs::LeftOut& method : targets.left_out)
    if (targets.java) reopen_lines_of(method, targets.java->classes(), f.properties);
  for (report::MethodCheck& m : f.methods)
    if (!settings.ignored.empty() && m.gate() <= Verdict::within_bounds)
      m.reasons.emplace_back("not checked: the kinds of defect that --property leaves out");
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
    std::ranges::move(checked[at].defects, std::back_inserter(found.defects));
  label(found);
  auto told = found.defects.begin();
  for (const std::size_t at : methods)
    for (report::Defect& d : checked[at].defects) d = std::move(*told++);
}

/// Tells the defects of each class which calls lead to them, and then gives all source locations the project's paths.
void finish_classes(Supply& supply, const Settings& settings, Clock::time_point begin,
                    jvm::Machine* java, std::vector<CheckedMethod>& checked) {
  const programs::TargetList& list = supply.list();
  const programs::Project* project = list.is_project() ? list.project.get() : nullptr;
  std::map<std::string, std::vector<std::size_t>> failing;
  for (std::size_t at = 0; at < checked.size(); ++at)
    if (!checked[at].defects.empty())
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
  add_reached(supply, settings, checked);
  for (std::size_t at = 0; project != nullptr && at < checked.size(); ++at)
    relocate(*project, supply.outlines().methods[at], checked[at]);
}

}  // namespace

bool has_options_about_targets(const programs::Wanted& wanted, const Settings& settings) {
  return !wanted.assumed.empty() || !wanted.unknown.empty() || !wanted.regions.empty() ||
         !settings.how.limits.scope.empty();
}

std::string complaint(const programs::Targets& targets, const Settings& settings) {
  if (settings.calls && !targets.java)
    return "heapsum: error: --calls: it is for Java, because Javalite has no constructors\n";
  for (const programs::Target& target : targets.methods)
    if (const auto bounds = task::bounds_of(settings.how, target.program); !bounds)
      return bounds.error();
  return {};
}

report::CheckFindings judged(const programs::Targets& targets, const Settings& settings,
                             const std::vector<Again>& assuming, cluster::Job* job) {
  const Clock::time_point begin = Clock::now();
  const programs::TargetList list = programs::list_of(targets);
  Supply supply(list, settings.how.budget.of_run);
  const std::unique_ptr<jvm::Machine> java = machine_for(list, settings);
  std::vector<report::FoundInvariants> invariants;
  std::vector<CheckedMethod> checked =
      in_rounds(supply, settings, {java.get(), job}, assuming, invariants);
  label_defects(task::all_tasks(checked.size()), checked, [&](CheckFindings& found) {
    tell_what_makes(targets, settings, begin - targets.took, java.get(), found);
  });
  add_reached(supply, settings, checked);
  CheckFindings f = concluded(std::move(checked), settings, targets, targets.left_out);
  f.invariants = std::move(invariants);
  f.grounds = grounds_of(targets, nullptr, f.methods);
  f.sources = source_files(targets, f);
  finish(f, list, settings, begin);
  return f;
}

Result<report::CheckFindings, std::string> judged(const programs::TargetList& targets,
                                                  const Settings& settings,
                                                  const std::vector<Again>& assuming,
                                                  cluster::Job* job) {
  const Clock::time_point begin = Clock::now();
  const Clock::time_point start = begin - targets.took;
  Supply supply(targets, settings.how.budget.of_run);
  const std::unique_ptr<jvm::Machine> java = machine_for(targets, settings);
  std::vector<report::FoundInvariants> invariants;
  std::vector<CheckedMethod> checked =
      in_rounds(supply, settings, {java.get(), job}, assuming, invariants);
  if (std::string wrong = supply.error(); !wrong.empty()) return Failure{std::move(wrong)};
  if (targets.java) finish_classes(supply, settings, start, java.get(), checked);
  CheckFindings f = concluded(std::move(checked), settings, supply.outlines(), targets.left_out);
  f.invariants = std::move(invariants);
  f.grounds = grounds_of(supply.outlines(), targets.project.get(), f.methods);
  f.sources =
      targets.is_project() ? source_files(*targets.project, f) : source_files(supply.outlines(), f);
  finish(f, targets, settings, begin);
  return f;
}

}  // namespace heapsum::check
