// SPDX-License-Identifier: Apache-2.0
#include "methods.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>
#include <utility>

#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/programs/selection.hpp>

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

/// The method fills in a step of a superclass's methods.
bool is_hook(callers::Api& api, const classfile::ClassFile& c, const classfile::Method& m) {
  if (m.flags.is_static() || m.name == "<init>" || !c.super_name) return false;
  const auto above = api.hierarchy().method(std::string(*c.super_name), m.name, m.descriptor);
  return above && !classfile::is_of_the_runtime(above->owner->name);
}

/// Callers reach the public methods of a superclass that is not public only through the objects of this constructor.
bool exposes_superclass(callers::Api& api, const classfile::ClassFile& c,
                        const classfile::Method& m) {
  const classfile::ClassFile* above =
      m.name == "<init>" && c.super_name ? api.find(*c.super_name) : nullptr;
  return above != nullptr && !callers::is_public(*above);
}

/// Adds the public methods of superclasses, unless the scan starts in them anyway.
void add_inherited(const programs::Selection& selection, const classfile::ClassFile& heir,
                   Group& to) {
  const std::string name(heir.name);
  std::set<std::string> seen;
  for (const auto& [owner, m] : to.api->methods(heir)) {
    const std::string method = std::string(m->name).append(m->descriptor);
    if (owner->flags.is_interface() || classfile::is_visibility_bridge(*owner, *m) ||
        !seen.insert(method).second)
      continue;
    if (owner == &heir || !m->flags.is_public() || m->flags.is_static() ||
        m->flags.is_synthetic() || m->name.find_first_of("<$") != std::string_view::npos)
      continue;
    const programs::Entry declared{std::string(owner->name), method};
    if (selection.excludes(name, method) || selection.excludes(owner->name, method) ||
        std::ranges::count(to.methods, declared, &Group::Method::entry) > 0)
      continue;
    to.methods.push_back({{name, method}, true});
    to.inherited_from[{name, method}] = declared.owner;
  }
}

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
          (law.law != drivers::Law::container || settings.passes != Passes::symbolic))
        group.laws.push_back(std::move(law));
  }
}

}  // namespace

bool wants_only_laws(const Settings& settings) {
  return settings.shown == std::set{report::Label::broken_law};
}

std::deque<Group> groups_of(const programs::Project& project, const Settings& settings) {
  const std::set<programs::Entry>& chosen = settings.methods;
  const callers::Access access = access_to(project);
  std::deque<Group> groups;
  std::map<std::string, Group*> heirs;
  for (auto& [file, entries] : entries_by_class(project, chosen)) {
    Group& group = group_for(project, file, access, groups);
    for (programs::Entry& entry : entries) {
      const classfile::ClassFile* c = group.api->find(entry.owner);
      const classfile::Method* m = c ? callers::declared_method(*c, entry.method) : nullptr;
      if (m == nullptr) continue;
      const bool is_open = group.api->is_open(*c, *m, callers::package_of(entry.owner));
      if (callers::is_public(*c) && !c->flags.is_abstract() &&
          (exposes_superclass(*group.api, *c, *m) || (!is_open && is_hook(*group.api, *c, *m))))
        heirs.emplace(entry.owner, &group);
      if (is_open)
        group.methods.push_back({std::move(entry), m->flags.is_public() && callers::is_public(*c)});
    }
  }
  if (!chosen.empty()) return groups;
  const programs::Selection selection(project.wanted());
  for (const auto& [name, group] : heirs) add_inherited(selection, *group->api->find(name), *group);
  if (!settings.shown.contains(report::Label::broken_law) || settings.trust == jvm::Trust::off)
    return groups;
  add_laws(project, settings, access, groups);
  return groups;
}

}  // namespace heapsum::scan
