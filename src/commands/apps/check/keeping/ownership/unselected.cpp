// SPDX-License-Identifier: Apache-2.0
#include "unselected.hpp"

#include <algorithm>
#include <ranges>
#include <set>
#include <vector>

#include <heapsum/analysis/code.hpp>
#include <heapsum/classfile/hierarchy.hpp>

#include "ownership.hpp"

namespace heapsum::check {

namespace {

/// Returns the classes in the file of the entry, and in those of the classes above and below the given one.
std::set<std::string> java_classes_around(const programs::Project& project,
                                          const programs::Target& target, syntax::ClassId of) {
  const lower::JavaNames& names = *java_of(target);
  const auto named = names.classes.find(target.program[of].name);  // an array has no entry
  const std::string& name = named == names.classes.end() ? names.entry_owner : named->second;
  const std::vector<std::string> all = project.all_classes();
  classfile::Hierarchy hierarchy(project.class_path(), analysis::no_built_in);
  std::set files{project.source_of(names.entry_owner)};
  for (const std::string& c : all)
    if (hierarchy.is_below(c, name) || hierarchy.is_below(name, c))
      files.insert(project.source_of(c));
  return {std::from_range, all | std::views::filter([&](const std::string& c) {
                             return files.contains(project.source_of(c));
                           })};
}

/// Returns the class of the entry, and the classes above and below the given one that have methods.
std::set<std::string> javalite_classes_around(const syntax::Program& program, syntax::ClassId of) {
  std::set all{program[program.entry_owner].name};
  for (const syntax::Method& m : program.methods)
    if (m.kind != syntax::Method::Kind::abstract && m.owner != program.object &&
        (is_subclass(program, m.owner, of) || is_subclass(program, of, m.owner)))
      all.insert(program[m.owner].name);
  return all;
}

}  // namespace

OthersKeepRule UnselectedMethods::beside(const programs::Target& target) {
  if (!settings_.is_selection) return {};
  return [this, &target, known = std::map<syntax::ClassId, bool>()](syntax::ClassId of) mutable {
    if (!known.contains(of))
      known[of] =
          std::ranges::all_of(list_.project ? java_classes_around(*list_.project, target, of)
                                            : javalite_classes_around(target.program, of),
                              [&](const std::string& owner) { return keep_rule(owner); });
    return known[of];
  };
}

bool UnselectedMethods::keep_rule(const std::string& owner) {
  const std::lock_guard lock(mutex_);
  if (!known_.contains(owner))
    known_[owner] = list_.project ? keep_rule_in_java(owner) : keep_rule_in_javalite(owner);
  return known_[owner];
}

bool UnselectedMethods::keep_rule_in_java(const std::string& owner) const {
  const programs::Project& project = *list_.project;
  std::set<programs::Entry> entries;
  for (const programs::JavaSubject::Method& m : project.subject(owner)->methods())
    entries.emplace(owner, m.entry);
  for (const programs::JavaSubject::Hidden& m : project.subject(owner)->hidden_methods())
    if (m.owner == owner) entries.emplace(owner, m.entry);
  const Budget budget = settings_.how.budget.until(end_);
  return std::ranges::all_of(entries, [&](const programs::Entry& entry) {
    return keeps_rule(
        [&](MemberCode code) { return lowered_member(project, entry, budget, code); });
  });
}

bool UnselectedMethods::keep_rule_in_javalite(const std::string& owner) const {
  if (!list_.whole_class) return false;
  const auto whole = list_.whole_class(owner);
  return whole && whole.value().left_out.empty() &&
         std::ranges::all_of(std::views::iota(0UZ, whole.value().methods.size()),
                             [&](std::size_t at) {
                               return keeps_rule([&](MemberCode) {
                                 const auto made = whole.value().target(at, {});
                                 return made ? made.value() : nullptr;
                               });
                             });
}

bool UnselectedMethods::keeps_rule(const Lowering& method) const {
  task::Settings how = settings_.how;
  how.limits.scope.clear();  // the program of this method may lack a class that it names
  for (const MemberCode code : {MemberCode::of_user, MemberCode::all}) {
    const auto target = method(code);
    if (!target) return false;
    if (target->program.keeping.invariants.empty()) return true;
    const task::Task task{*target, how, {}, end_};
    const Ownership ownership(task);
    const auto doubt = ownership.doubt({});
    if (!doubt) return true;
    const OwnershipVerdict verdict = ownership.on_paths(*doubt, how.limits, settings_.accepted);
    if (verdict.deferred.empty())
      return (!verdict.premise || verdict.why.empty()) && !verdict.is_late;
  }
  return false;
}

}  // namespace heapsum::check
