// SPDX-License-Identifier: Apache-2.0
#include "version.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include <fmt/format.h>

#include <heapsum/base/match.hpp>

#include "edits/renames.hpp"

namespace heapsum::equiv {

namespace {

std::string package_of(const std::string& name) { return name.substr(0, name.rfind('/') + 1); }

void find_names(ClassFiles& all) {
  all.names = all.before->selected;
  all.names.insert(all.after->selected.begin(), all.after->selected.end());
  for (const JavaVersion* version : {all.before.get(), all.after.get()})
    if (const programs::Project& project = *version->project; project.is_single())
      for (const std::string& name :
           std::vector(project.subject(project.files().front())->beside()))
        if (!all.renamed.contains(name)) all.names.insert(name);
  std::vector<std::string> pending(all.names.begin(), all.names.end());
  const auto add = [&](const std::string& name) {
    if (classfile::is_of_the_runtime(name) || all.names.contains(name) ||
        all.renamed.contains(name))
      return;
    const classfile::ClassFile *was = all.before->file(name), *now = all.after->file(name);
    if ((was == nullptr ? "" : was->place) == (now == nullptr ? "" : now->place)) return;
    all.names.insert(name);
    pending.push_back(name);
  };
  while (!pending.empty()) {
    const std::string next = std::move(pending.back());
    pending.pop_back();
    for (const Side side : {Side::before, Side::after})
      if (const classfile::ClassFile* file = all[side].file(next))
        for (const std::string& name : mentioned_classes(*file)) add(name);
  }
}

/// Maps the new version's main class, its nested classes and its package to the old version's.
std::map<std::string, std::string> new_names(ClassFiles& all) {
  if (!all.before->project->is_single() || !all.after->project->is_single()) return {};
  const std::string to = all.before->project->files().front();
  const std::string from = all.after->project->files().front();
  if (all.after->selected.contains(to) || all.before->selected.contains(from)) return {};
  std::map<std::string, std::string> names;
  for (const std::string& name : all.names) {
    if (all.after->file(name) == nullptr) continue;
    if (name == from || name.starts_with(from + "$"))
      names[name] = to + name.substr(from.size());
    else if (package_of(name) == package_of(from) && package_of(from) != package_of(to))
      names[name] = package_of(to) + name.substr(package_of(from).size());
  }
  for (const auto& [name, other] : names) {  // it must not meet a class of its new name
    const std::set<std::string> used = mentioned_classes(*all.after->file(name));
    if (std::ranges::any_of(names, [&](const auto& one) { return used.contains(one.second); }))
      return {};
  }
  return names;
}

/// Returns what is wrong, or nothing.
std::string rename_classes(ClassFiles& all, const std::string& folder) {
  const auto name_of = [&](const std::string& name) {
    return all.renamed.contains(name) ? all.renamed.at(name) : name;
  };
  std::set<std::string> taken;
  for (const auto& [name, other] : all.renamed) taken.insert(other);
  for (const std::string& name : all.names)
    if (all.after->file(name) != nullptr && !taken.contains(name) &&
        !write_class(folder, name_of(name),
                     classfile::with_class_names(all.after->bytes(name), all.renamed)))
      return fmt::format("heapsum: error: cannot write to {}\n", folder);
  auto version = JavaVersion::open(all.after->project, folder);
  if (!version) return version.error();
  all.after = std::move(version).value();
  for (const std::string& name : std::exchange(all.after->selected, {}))
    all.after->selected.insert(name_of(name));
  find_names(all);
  return {};
}

/// Returns what is wrong, or nothing.
std::string rename_members(ClassFiles& all, const std::string& folder) {
  if (all.renamed_members.empty()) return {};
  for (const std::string& name : all.names) {
    if (all.after->file(name) == nullptr) continue;
    const std::string was = all.after->bytes(name),
                      now = classfile::with_member_names(was, all.renamed_members);
    if (now != was && !write_class(folder, name, now))
      return fmt::format("heapsum: error: cannot write to {}\n", folder);
  }
  auto version = JavaVersion::open(all.after->project, folder);
  if (!version) return version.error();
  version.value()->selected = all.after->selected;
  all.after = std::move(version).value();
  return {};
}

}  // namespace

JavaVersion::JavaVersion(std::shared_ptr<programs::Project> from, programs::JavaPlace where,
                         classfile::ClassPath classes)
    : project(std::move(from)),
      place(std::move(where)),
      path(std::move(classes)),
      hierarchy(path, [](std::string_view) { return std::optional<std::string>(); }),
      selected(project->classes().begin(), project->classes().end()) {}

Result<std::unique_ptr<JavaVersion>, std::string> JavaVersion::open(
    std::shared_ptr<programs::Project> project, const std::string& first) {
  programs::JavaPlace place = project->place();
  if (!first.empty()) place.class_path.insert(0, first + ":");
  auto path = classfile::ClassPath::open(place.class_path, place.home);
  if (!path) return Failure{render(path.error())};
  return std::unique_ptr<JavaVersion>(
      new JavaVersion(std::move(project), std::move(place), std::move(path).value()));
}

std::string JavaVersion::bytes(const std::string& name) {
  const classfile::Search found = path.bytes_of(name);
  if (!found || !found.value()) return {};
  return {found.value()->bytes.begin(), found.value()->bytes.end()};
}

const classfile::Method* JavaVersion::declared(const MemberName& method) {
  const classfile::ClassFile* owner = file(method.owner);
  if (owner == nullptr) return nullptr;
  const auto at = std::ranges::find_if(owner->methods, [&](const classfile::Method& m) {
    return m.name == method.name && m.descriptor == method.descriptor;
  });
  return at == owner->methods.end() ? nullptr : &*at;
}

std::optional<classfile::MethodPlace> JavaVersion::place_of(const MemberName& method) {
  const classfile::Method* m = declared(method);
  if (m == nullptr) return {};
  return classfile::MethodPlace{&hierarchy.find(method.owner), m};
}

MemberName name_of_method(const classfile::MethodPlace& method) {
  return {method.owner->name, std::string(method.method->name),
          std::string(method.method->descriptor)};
}

MemberName JavaVersion::resolved(const MemberName& reference) {
  MemberName found = reference;
  if (reference.owner.starts_with('[')) return found;
  if (!reference.descriptor.starts_with('(')) {
    if (const auto field = hierarchy.field(reference.owner, reference.name, reference.descriptor))
      found.owner = field->owner->name;
  } else if (const auto method =
                 hierarchy.method(reference.owner, reference.name, reference.descriptor)) {
    found.owner = method->owner->name;
  }
  return found;
}

const std::set<std::string>& ClassFiles::subtypes(const std::string& name) const {
  static const std::set<std::string> kNone;
  const auto at = below.find(name);
  return at == below.end() ? kNone : at->second;
}

Result<ClassFiles, std::string> class_files(const Sources& sources,
                                            std::vector<std::string> ignored,
                                            const std::string& scratch) {
  ClassFiles all;
  programs::Wanted wanted = sources.before;
  wanted.entry.clear();
  wanted.assumed.clear();
  wanted.purpose = programs::Purpose::judge;
  java_options(wanted).all_classes = true;
  std::shared_ptr<programs::Project> project;
  for (const Side side : {Side::before, Side::after}) {
    if (side == Side::after) {
      wanted.program = sources.after;
      wanted.more = sources.after_more;
      java_options(wanted).class_path =
          sources.after_class_path.value_or(java_options(wanted).class_path);
    }
    if (!wanted.program.empty()) {
      const auto opened = programs::Project::open(wanted);
      if (!opened) return Failure{opened.error()};
      project = opened.value();
    }
    auto version = JavaVersion::open(project, "");
    if (!version) return Failure{version.error()};
    (side == Side::before ? all.before : all.after) = std::move(version).value();
  }
  find_names(all);
  all.renamed = new_names(all);
  if (!all.renamed.empty())
    if (std::string wrong = rename_classes(all, scratch + "/renamed"); !wrong.empty())
      return Failure{std::move(wrong)};
  ignored.insert(ignored.end(), java_options(wanted).unknown.begin(),
                 java_options(wanted).unknown.end());
  ignored.push_back(sources.other_entry);
  all.renamed_members = paired_members(all, ignored);
  if (std::string wrong = rename_members(all, scratch + "/renamed"); !wrong.empty())
    return Failure{std::move(wrong)};
  for (const Side side : {Side::before, Side::after}) {
    for (const std::string& name : all.names)
      for (const classfile::Klass* above : all[side].hierarchy.above_of(name))
        if (above->name != name) all.below[above->name].insert(name);
    all[side].calls.emplace(all[side].hierarchy, std::vector(all.names.begin(), all.names.end()));
    if (!all[side].hierarchy.trouble().empty()) return Failure{all[side].hierarchy.trouble()};
  }
  return all;
}

std::set<std::string> mentioned_classes(const classfile::ClassFile& file) {
  std::set<std::string> all;
  const auto add = [&](const classfile::FieldType& type) {
    if (!type.class_name.empty()) all.emplace(type.class_name);
  };
  const auto add_all = [&](const classfile::MethodDescriptor& type) {
    for (const classfile::FieldType& parameter : type.parameters) add(parameter);
    if (type.returns) add(*type.returns);
  };
  for (std::size_t i = 1; i < file.pool.size(); ++i)
    std::visit(match{[&](const classfile::ClassConstant& c) { add(c.type); },
                     [&](const classfile::FieldRef& f) { add(f.type); },
                     [&](const classfile::MethodRef& m) { add_all(*m.type); }, [](const auto&) {}},
               file.pool[classfile::PoolIndex(i)]);
  for (const classfile::Field& f : file.fields) add(f.type);
  for (const classfile::Method& m : file.methods) add_all(*m.type);
  return all;
}

bool write_class(const std::string& folder, const std::string& name, const std::string& bytes) {
  const std::filesystem::path file = fmt::format("{}/{}.class", folder, name);
  std::error_code failed;
  std::filesystem::create_directories(file.parent_path(), failed);
  std::ofstream out(file, std::ios::binary);
  return static_cast<bool>(out << bytes << std::flush);
}

}  // namespace heapsum::equiv
