// SPDX-License-Identifier: Apache-2.0
#include "methods.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>
#include <utility>

#include <heapsum/callers/entries.hpp>
#include <heapsum/projects/selection.hpp>

namespace heapsum::scan {

namespace {

callers::Access access_to(const programs::Project& project) {
  const bool is_archived = std::ranges::all_of(project.files(), [&](const std::string& name) {
    const classfile::Search found = project.class_path().bytes_of(name);
    std::error_code missing;
    return !found || !found.value() ||
           !std::filesystem::is_regular_file(found.value()->place, missing);
  });
  return is_archived ? callers::Access::public_only : callers::Access::outermost;
}

Group& group_for(const programs::Project& project, const std::string& file, callers::Access access,
                 std::deque<Group>& groups) {
  const programs::JavaPlace& place = project.place_of(file);
  const auto at = std::ranges::find_if(
      groups, [&](const Group& g) { return g.place.class_path == place.class_path; });
  if (at != groups.end()) return *at;
  Group& group = groups.emplace_back(Group{place});
  if (place.class_path != project.place().class_path)
    if (auto own = classfile::ClassPath::open(place.class_path, place.home))
      group.classes.emplace(std::move(own).value());
  group.clauses = project.subject(file)->clauses();
  group.api = std::make_unique<callers::Api>(group.classes ? *group.classes : project.class_path(),
                                             project.classes(), access, project.all_classes());
  return group;
}

/// Adds an inherited method, unless the scan starts in its declaration anyway.
void add_heir(const callers::Entry& entry, Group& to) {
  const programs::Entry declared{std::string(entry.owner->name), entry.signature()};
  const programs::Entry inherited{std::string(entry.receiver->name), declared.method};
  if (entry.role != callers::Entry::Role::inherited || !entry.method->flags.is_public() ||
      std::ranges::count(to.methods, declared, &Group::Method::entry) > 0 ||
      !to.inherited_from.emplace(inherited, declared.owner).second)
    return;
  to.methods.push_back({inherited, true});
}

/// The entries of each class, by its group.
class KnownEntries {
 public:
  const std::vector<callers::Entry>& of(const Group& group, const std::string& name) {
    const auto [at, is_new] = all_.try_emplace({&group, name});
    if (const classfile::ClassFile* c = is_new ? group.api->find(name) : nullptr)
      at->second = callers::entries_of(*group.api, *c);
    return at->second;
  }

  /// Returns null if the class has no such method.
  const callers::Entry* find(const Group& group, const programs::Entry& wanted) {
    const std::vector<callers::Entry>& all = of(group, wanted.owner);
    const auto at = std::ranges::find_if(all, [&](const callers::Entry& one) {
      return wanted.method.starts_with(one.method->name) && one.signature() == wanted.method;
    });
    return at == all.end() ? nullptr : &*at;
  }

 private:
  std::map<std::pair<const Group*, std::string>, std::vector<callers::Entry>> all_{};
};

auto entries_by_class(const programs::Project& project, const std::set<programs::Entry>& chosen) {
  std::vector<std::pair<std::string, std::vector<programs::Entry>>> all;
  if (chosen.empty())
    for (const std::string& file : project.files())
      all.emplace_back(file, project.declared(file).methods);
  for (const programs::Entry& entry : chosen) all.emplace_back(entry.owner, std::vector{entry});
  return all;
}

void add_laws(const programs::Project& project, const Settings& settings, callers::Access access,
              std::deque<Group>& groups) {
  const programs::Selection selection(project.wanted());
  for (const std::string& name : project.classes()) {
    Group& group = group_for(project, name, access, groups);
    if (wants_only_laws(settings)) group.methods.clear();
    for (drivers::LawCase& law : drivers::law_cases(*group.api, name, selection))
      if (project.has(law.declared_in) &&
          (!needs_jvm(law.law) || settings.passes != Passes::symbolic))
        group.laws.push_back(std::move(law));
    group.possible_checkers.append_range(drivers::possible_checkers(*group.api, name, selection));
  }
}

}  // namespace

bool wants_only_laws(const Settings& settings) {
  return settings.shown == std::set{report::Label::broken_law};
}

bool is_collection(callers::Api& api, const std::string& name) {
  return api.hierarchy().is_below(name, "java/util/Collection") ||
         api.hierarchy().is_below(name, "java/util/Map");
}

std::deque<Group> groups_of_containers(const programs::Project& project,
                                       const std::vector<std::string>& classes) {
  programs::Wanted wanted = project.wanted();
  java_options(wanted).include.clear();
  const programs::Selection selection(wanted);
  const callers::Access access = access_to(project);
  std::deque<Group> groups;
  for (const std::string& name : classes) {
    Group& group = group_for(project, name, access, groups);
    // The preconditions of a contract may rule out the calls of a law.
    if (!group.clauses.empty() || group.api->find(name) == nullptr) continue;
    const drivers::Law law =
        is_collection(*group.api, name) ? drivers::Law::collection : drivers::Law::container;
    for (drivers::LawCase& one : drivers::law_cases(*group.api, name, selection))
      if (one.law == law && project.has(one.declared_in)) {
        group.laws.push_back(std::move(one));
        break;
      }
  }
  return groups;
}

std::deque<Group> groups_of(const programs::Project& project, const Settings& settings) {
  const std::set<programs::Entry>& chosen = settings.methods;
  const callers::Access access = access_to(project);
  std::deque<Group> groups;
  std::map<std::string, Group*> heirs;
  KnownEntries known;
  std::vector<std::pair<const callers::Entry*, Group*>> inherited;
  for (auto& [file, entries] : entries_by_class(project, chosen)) {
    Group& group = group_for(project, file, access, groups);
    for (programs::Entry& entry : entries) {
      const callers::Entry* found = known.find(group, entry);
      if (found == nullptr) continue;
      if (callers::needs_inherited_calls(*group.api, *found)) heirs.emplace(entry.owner, &group);
      if (found->role == callers::Entry::Role::inherited) inherited.emplace_back(found, &group);
      if (found->role == callers::Entry::Role::public_call)
        group.methods.push_back({std::move(entry), found->method->flags.is_public() &&
                                                       callers::is_public(*found->owner)});
    }
  }
  for (const auto& [entry, group] : inherited) add_heir(*entry, *group);
  if (!chosen.empty()) return groups;
  const programs::Selection selection(project.wanted());
  for (const auto& [name, group] : heirs)
    for (const callers::Entry& entry : known.of(*group, name))
      if (!entry.owner->flags.is_interface() && !selection.excludes(name, entry.signature()) &&
          !selection.excludes(entry.owner->name, entry.signature()))
        add_heir(entry, *group);
  if (!settings.shown.contains(report::Label::broken_law) || settings.trust == jvm::Trust::off)
    return groups;
  add_laws(project, settings, access, groups);
  return groups;
}

}  // namespace heapsum::scan
