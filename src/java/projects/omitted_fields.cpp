// SPDX-License-Identifier: Apache-2.0
#include <heapsum/projects/omitted_fields.hpp>

#include <set>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include <heapsum/classfile/class_path.hpp>

namespace heapsum::programs {

namespace {

/// Returns the class and its superclasses, as far as they have class files.
std::vector<const classfile::ClassFile*> with_superclasses(classfile::ClassPath& classes,
                                                           std::string_view name) {
  std::vector<const classfile::ClassFile*> all;
  std::set<std::string_view> seen;
  while (!name.empty() && seen.insert(name).second) {
    const auto found = classes.find(name);
    if (!found || found.value() == nullptr) break;
    all.push_back(found.value());
    name = found.value()->super_name.value_or("");
  }
  return all;
}

}  // namespace

OmittedFields omitted_fields(const Targets& targets) {
  OmittedFields omitted;
  const auto& names = java_of(targets.methods.at(0));
  if (!names || !targets.java) return omitted;
  std::set<std::pair<std::string_view, std::string_view>> lowered;
  for (const auto& [written, field] : names->fields) lowered.emplace(field.owner, field.name);
  std::set<std::string> statics;
  for (const auto& [written, internal] : names->classes)
    for (const classfile::ClassFile* c : with_superclasses(targets.java->classes(), internal))
      for (const classfile::Field& f : c->fields) {
        if (f.flags.is_synthetic() || lowered.contains({c->name, f.name})) continue;
        std::string shown =
            fmt::format("{}.{}", c->name.substr(c->name.find_last_of("/$") + 1), f.name);
        if (!f.flags.is_static())
          omitted.of_objects[written].push_back(std::move(shown));
        else if (!f.flags.is_final() && !classfile::is_of_the_runtime(c->name))
          statics.insert(std::move(shown));
      }
  omitted.statics.assign(statics.begin(), statics.end());
  return omitted;
}

}  // namespace heapsum::programs
