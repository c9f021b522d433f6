// SPDX-License-Identifier: Apache-2.0
#include "methods.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

namespace heapsum::scan {

namespace {

programs::Access access_to(const programs::Project& project) {
  const bool is_archived = std::ranges::all_of(project.files(), [&](const std::string& name) {
    const classfile::Search found = project.class_path().bytes_of(name);
    std::error_code missing;
    return !found || !found.value() ||
           !std::filesystem::is_regular_file(found.value()->place, missing);
  });
  return is_archived ? programs::Access::public_only : programs::Access::outermost;
}

Group& group_for(const programs::Project& project, const std::string& file, programs::Access access,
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
  group.api = std::make_unique<programs::Api>(group.classes ? *group.classes : project.class_path(),
                                              project.classes(), access, project.all_classes());
  return group;
}

}  // namespace

std::deque<Group> groups_of(const programs::Project& project) {
  const programs::Access access = access_to(project);
  std::deque<Group> groups;
  for (const std::string& file : project.files()) {
    Group& group = group_for(project, file, access, groups);
    for (programs::Entry& entry : project.declared(file).methods) {
      const classfile::ClassFile* c = group.api->find(entry.owner);
      const classfile::Method* m = c ? programs::declared_method(*c, entry.method) : nullptr;
      if (m != nullptr && group.api->is_open(*c, *m, programs::package_of(entry.owner)))
        group.methods.push_back(
            {std::move(entry), m->flags.is_public() && programs::is_public(*c)});
    }
  }
  return groups;
}

}  // namespace heapsum::scan
