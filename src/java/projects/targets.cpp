// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <iterator>
#include <utility>

#include <fmt/format.h>

#include <heapsum/programs/deadline.hpp>
#include <heapsum/projects/checker.hpp>
#include <heapsum/projects/selection.hpp>
#include <heapsum/projects/target_list.hpp>

#include <heapsum/programs/read.hpp>
#include <heapsum/programs/regions.hpp>
#include "contracts/contracts.hpp"
#include "java_front_end.hpp"
#include "javalite_targets.hpp"

namespace heapsum::programs {

namespace {

/// One that names no method that is called; nothing: there is none, or what is called is not known.
const std::string* unused_pattern(const Wanted& wanted, const Targets& targets) {
  const auto is_used = [&](const std::string& pattern) {
    return std::ranges::any_of(targets.methods, [&](const Target& t) {
      return std::ranges::any_of(java_of(t)->unknown, [&](const lower::JavaNames::Unknown& u) {
        return lower::names_method(pattern, u.owner, u.method);
      });
    });
  };
  const auto is_whole = [](const Target& t) { return java_origin(t).unsupported.empty(); };
  const auto at = std::ranges::find_if_not(java_options(wanted).unknown, is_used);
  if (!std::ranges::all_of(targets.methods, is_whole)) return nullptr;
  return at == java_options(wanted).unknown.end() || targets.methods.empty() ? nullptr : &*at;
}

/// An invariant that says nothing of any of the methods; nothing: there is none.
const std::string* unused(const Wanted& wanted, const Targets& targets) {
  for (const std::string& m : wanted.assumed)
    if (!targets.methods.empty() && std::ranges::none_of(targets.methods, [&](const Target& t) {
          return std::ranges::find(t.assumed, m) != t.assumed.end();
        }))
      return &m;
  return nullptr;
}

/// Returns the complaint about an option that applies to none of the targets, or an empty string.
std::string unused_option(const Wanted& wanted, const Targets& all, const Project* project) {
  if (const std::string* pattern = all.java ? unused_pattern(wanted, all) : nullptr)
    return fmt::format("heapsum: error: --unknown: no method that is called has the name {}\n",
                       *pattern);
  if (const RegionOf* r = unused_region(wanted.regions, all.methods)) return no_such_part(*r);
  const std::string* m = unused(wanted, all);
  if (m == nullptr) return {};
  if (std::string why = project != nullptr ? checker_without_entry(*project, *m) : ""; !why.empty())
    return why;
  return fmt::format(
      "heapsum: error: --assume-method: no method of the class has an argument that {} is about\n",
      *m);
}

/// Returns a pattern of --include that matches only members in which no caller starts, such as private ones; null if there is none.
const std::string* pattern_without_entry(const Project& project, const Entries& all) {
  const Wanted& wanted = project.wanted();
  const Selection selection(wanted);
  const auto has_entry = [&](const std::string& pattern) {
    const Selection one = Selection::of_pattern(pattern);
    const auto is_whole_or_excluded = [&](const std::string& name) {
      return one.has(name, "") ||
             std::ranges::any_of(file_of(project.class_path(), name)->methods, [&](const auto& m) {
               const std::string method = std::string(m.name).append(m.descriptor);
               return one.has(name, method) && selection.excludes(name, method);
             });
    };
    return std::ranges::any_of(all.methods,
                               [&](const Entry& e) { return one.has(e.owner, e.method); }) ||
           std::ranges::any_of(project.all_classes(), is_whole_or_excluded);
  };
  const auto at = std::ranges::find_if_not(java_options(wanted).include, has_entry);
  return at == java_options(wanted).include.end() ? nullptr : &*at;
}

TargetList list_of_entries(const std::shared_ptr<Project>& project, const std::string& first,
                           Entries entries) {
  const auto target = [project, methods = entries.methods](
                          std::size_t at, const lower::Demand& demand) -> TargetList::Made {
    auto one = project->target(methods[at], demand);
    if (!one) return Failure{one.error()};
    return std::make_shared<const Target>(std::move(one).value());
  };
  // The subject stays with the list, so it must not be the one that has the facts.
  const std::shared_ptr<JavaSubject> lent = project->subject(first);
  return {.file = project->wanted().program,
          .methods = std::move(entries.methods),
          .left_out = std::move(entries.left_out),
          .speculative = std::move(entries.speculative),
          .target = target,
          .project = project,
          .java = lent->sibling(first, lent->beside())};
}

Result<TargetList, std::string> java_targets(const Wanted& wanted, const std::string& of_class,
                                             double timeout_seconds) {
  const Clock::time_point asked = Clock::now();
  const auto opened = Project::open(wanted, of_class, timeout_seconds);
  if (!opened) return Failure{opened.error()};
  const Project& project = *opened.value();
  const Clock::time_point begin = counted_from(timeout_seconds, asked);
  const Budget budget = wanted.budget.until(deadline_after(timeout_seconds, begin));
  Entries all{.left_out = project.unreadable()};
  for (const std::string& file : project.files()) {
    // No method will be checked once the time is over, so those that take an analysis to find need no line in the report.
    Entries more = budget.is_expired() ? project.declared(file) : project.entries(file);
    std::ranges::move(more.methods, std::back_inserter(all.methods));
    std::ranges::move(more.left_out, std::back_inserter(all.left_out));
    all.speculative.merge(more.speculative);
  }
  if (all.methods.empty() && all.left_out.empty())
    return Failure{fmt::format(
        "{}: error: there is no method to start in: {} has none that is not private\n  hint: "
        "--entry C.m\n",
        wanted.program,
        project.is_single() ? "class " + classfile::java_name(project.files()[0]) : "it")};
  // With a part that is left out, the verdict is open anyway.
  const bool is_whole = java_options(wanted).all_classes && !wanted.is_ours &&
                        wanted.entry.empty() && of_class.empty() && all.left_out.empty();
  if (const std::string* pattern =
          is_whole && !budget.is_expired() ? pattern_without_entry(project, all) : nullptr)
    return Failure{fmt::format(
        "heapsum: error: --include '{}' matches no method to start in\n  hint: include a method "
        "that calls it, or name a private one with --entry\n",
        *pattern)};
  TargetList list = list_of_entries(opened.value(), project.files()[0], std::move(all));
  list.took = Clock::now() - begin;
  return list;
}

/// Each method first gets an equal part of the time, so that one that is slow to lower starves no other.
std::string make_all(const TargetList& list, lower::Demand demand, std::vector<Target>& into) {
  const Budget all = demand.budget;
  std::vector<std::size_t> late;
  const auto make = [&](std::size_t at) -> std::string {
    const auto one = list.target(at, demand);
    if (!one) return one.error();
    into[at] = *one.value();
    return {};
  };
  into.resize(list.methods.size());
  for (std::size_t at = 0; at < into.size(); ++at) {
    if (all.deadline)
      demand.budget = all.within((all.end() - Clock::now()) / static_cast<int>(into.size() - at));
    if (std::string wrong = make(at); !wrong.empty()) return wrong;
    if (list.java && demand.budget.is_late()) late.push_back(at);
  }
  demand.budget = all;
  for (const std::size_t at : late)
    if (std::string wrong = all.is_late() ? "" : make(at); !wrong.empty()) return wrong;
  return {};
}

Result<Targets, std::string> all_of(const Result<TargetList, std::string>& list,
                                    const Wanted& wanted, double timeout_seconds) {
  if (!list) return Failure{list.error()};
  return all_targets(list.value(), wanted, timeout_seconds);
}

}  // namespace

Result<Target, std::string> JavaSubject::target(const std::string& entry, syntax::Unfit unfit,
                                                const lower::Demand& demand) {
  auto made = on_demand(entry, unfit, demand, Callees::as_wanted);
  if (!made) return Failure{made.error()};
  lower::OnDemand part = std::move(made).value();
  if (lower::JavaNames& names = part.lowered.names; names.entry_method.ends_with(jml::kContract)) {
    const std::string from = declaring_class(classes_, names.entry_owner,
                                             shown_method(names.entry_method, names.entry_owner),
                                             names.entry_descriptor);
    if (!from.empty()) names.entry_declared_in = from;
  }
  const bool by_contract = !part.lowered.program.by_contract.empty();
  std::vector<std::string> gaps = not_checked(part.lowered);
  ContractFacts contracts = contract_facts(part.lowered);
  Target target = java_target(wanted_, std::move(part.lowered));
  if (std::string wrong = set_regions(target, regions()); !wrong.empty())
    return Failure{std::move(wrong)};
  as_java(target).deferred = std::move(part.deferred);
  target.not_checked = std::move(gaps);
  target.contracts = std::move(contracts);
  target.clauses = clauses();
  set_duties(target.program, target.clauses);
  if (!by_contract) return target;
  // Only replays run this code, and they cannot ask for more.
  auto code = on_demand(entry, syntax::Unfit::nothing, {demand.budget}, Callees::by_code);
  if (!code) return Failure{code.error()};
  syntax::Program own = std::move(code).value().lowered.program;
  set_duties(own, target.clauses);
  target.code = std::make_shared<const syntax::Program>(std::move(own));
  return target;
}

Result<TargetList, std::string> list_targets(const Wanted& wanted, const std::string& of_class,
                                             double timeout_seconds) {
  if (is_java(wanted.program) || is_project(wanted))
    return java_targets(wanted, of_class, timeout_seconds);
  return javalite_targets(read_source(wanted), wanted, of_class);
}

TargetList list_of(const std::shared_ptr<Project>& project, const std::string& file) {
  return list_of_entries(project, file, project->entries(file));
}

Result<Targets, std::string> all_targets(const TargetList& list, const Wanted& wanted,
                                         double timeout_seconds,
                                         std::optional<std::size_t> instructions) {
  if (!java_options(wanted).unknown.empty() || !wanted.regions.empty()) instructions.reset();
  const Clock::time_point begin = Clock::now() - list.took;
  Targets all{.file = list.file, .left_out = list.left_out, .java = list.java};
  std::string wrong =
      make_all(list, {wanted.budget.until(deadline_after(timeout_seconds, begin)), {instructions}},
               all.methods);
  if (wrong.empty() && !list.is_project()) wrong = unused_option(wanted, all, list.project.get());
  if (!wrong.empty()) return Failure{std::move(wrong)};
  if (all.java) all.took = Clock::now() - begin;
  return all;
}

Result<Targets, std::string> targets_of(const Wanted& wanted, const std::string& of_class,
                                        double timeout_seconds) {
  if (!is_java(wanted.program))
    return all_of(javalite_targets(read_source(wanted), wanted, of_class), wanted, 0);
  return all_of(java_targets(wanted, of_class, timeout_seconds), wanted, timeout_seconds);
}

Result<TargetList, std::string> list_targets_of_text(std::string text, const Wanted& wanted,
                                                     const std::string& of_class) {
  Wanted quiet = wanted;
  quiet.is_ours = true;
  return javalite_targets(source_of_text(std::move(text), quiet), quiet, of_class);
}

}  // namespace heapsum::programs
