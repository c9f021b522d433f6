// SPDX-License-Identifier: Apache-2.0
#include "origins.hpp"

#include <array>
#include <filesystem>
#include <optional>
#include <system_error>
#include <vector>

#include <heapsum/apps/check/sources.hpp>
#include <heapsum/base/repository.hpp>
#include <heapsum/classfile/descriptor.hpp>

namespace heapsum::check {

namespace {

namespace fs = std::filesystem;

/// Where build tools keep the sources, from a folder that has the class files somewhere below it.
constexpr std::array<std::string_view, 4> kSourceRoots{"", "src/main/java", "src/test/java", "src"};

bool is_file(const fs::path& path) {
  std::error_code ignored;
  return fs::is_regular_file(path, ignored);
}

/// The classes of the targets that are not the JDK's, by internal name.
std::set<std::string> classes_beside_jdk(const programs::Targets& targets) {
  std::set<std::string> all;
  for (const programs::Target& target : targets.methods)
    if (java_of(target))
      for (const auto& [lowered, name] : java_of(target)->classes)
        if (!classfile::is_of_the_runtime(name)) all.insert(name);
  return all;
}

/// Empty for a class in a folder, or a generated one.
std::string archive_of(classfile::ClassPath& classes, const std::string& name) {
  const classfile::Search found = classes.bytes_of(name);
  if (!found || !found.value() || is_file(found.value()->place)) return {};
  return found.value()->place.substr(0, found.value()->place.rfind("!/"));
}

report::SourceFile source_file(const fs::path& path) {
  return {path.string(), path_in_repository(path)};
}

/// Looks beside the checked file, and then in the source roots of the folders above it.
std::optional<fs::path> find_source(const fs::path& checked, const fs::path& in_package) {
  if (checked.filename() == in_package.filename() && is_file(checked)) return checked;
  const fs::path start =
      is_file(checked) ? absolute_path(checked).parent_path() : absolute_path(".");
  const std::optional<fs::path> top = repository_around(start);
  for (fs::path folder = start;; folder = folder.parent_path()) {
    for (const std::string_view root : kSourceRoots)
      if (const fs::path file = folder / root / in_package; is_file(file)) {
        const fs::path relative = file.lexically_relative(absolute_path("."));
        return is_inside(relative) ? relative : file;
      }
    if (folder == top || !folder.has_relative_path()) return {};
  }
}

/// By the name of a source file: its path in its package.
std::map<std::string, fs::path> declared_sources(const programs::Targets& targets) {
  std::map<std::string, fs::path> all;
  const auto add = [&](const std::string& name) {
    const auto found = targets.java->classes().find(name);
    if (!found || found.value() == nullptr || !found.value()->source_file) return;
    const std::string file(*found.value()->source_file);
    all.try_emplace(file, fs::path(name).parent_path() / fs::path(file).filename());
  };
  add(targets.java->name());
  for (const std::string& name : classes_beside_jdk(targets)) add(name);
  return all;
}

std::set<std::string> files_in(const report::CheckFindings& findings) {
  std::set<std::string> names;
  for (const report::Property& p : findings.properties) names.insert(p.where.file);
  for (const auto* defects : {&findings.defects, &findings.unconfirmed})
    for (const report::Defect& d : *defects) {
      names.insert(d.where.file);
      for (const report::Decision& step : d.decisions) names.insert(step.where.file);
    }
  return names;
}

std::string file_name_of(const programs::TargetList& list, const std::string& owner) {
  const auto found = list.java->classes().find(owner);
  return std::string(found && found.value() != nullptr ? found.value()->source_file.value_or("")
                                                       : "");
}

void give_path(const programs::Project& project, const programs::Target& target,
               report::PlaceInSource& where) {
  if (java_of(target) && !project.is_single())
    where.file = project.source_of(target, where.file, where.line);
}

}  // namespace

std::set<std::string> library_classes(const programs::Targets& targets) {
  std::set<std::string> all;
  for (const programs::Target& target : targets.methods)
    if (java_of(target) && targets.java) all.merge(library_classes(*targets.java, target));
  return all;
}

std::set<std::string> library_classes(programs::JavaSubject& checked,
                                      const programs::Target& target) {
  std::set<std::string> all;
  std::optional<std::string> own;
  for (const auto& [lowered, name] : java_of(target)->classes) {
    if (classfile::is_of_the_runtime(name) || name == checked.name()) continue;
    const std::string archive = archive_of(checked.classes(), name);
    if (!archive.empty() && !own) own = archive_of(checked.classes(), checked.name());
    if (!archive.empty() && archive != own) all.insert(name);
  }
  return all;
}

std::set<std::string> library_classes(const programs::Project& project,
                                      const programs::Target& target) {
  if (project.is_single()) return library_classes(*project.subject(project.files()[0]), target);
  std::set<std::string> all;
  for (const auto& [lowered, name] : java_of(target)->classes)
    if (!classfile::is_of_the_runtime(name) && !project.has(name) && !name.starts_with("heapsum/"))
      if (const auto found = project.class_path().find(name); found && found.value() != nullptr)
        all.insert(name);
  return all;
}

bool is_library_class(const programs::TargetList& list, const std::string& name) {
  if (classfile::is_of_the_runtime(name)) return false;
  if (list.is_project()) return !list.project->has(name);
  const std::string archive = archive_of(list.java->classes(), name);
  return !archive.empty() && archive != archive_of(list.java->classes(), list.java->name());
}

std::string source_path(const programs::TargetList& list, const std::string& owner) {
  if (list.is_project()) return fs::path(list.project->root()) / list.project->source_of(owner);
  const std::string file = file_name_of(list, owner);
  return classfile::is_of_the_runtime(owner) && owner != list.java->name()
             ? fs::path()
             : find_source(list.file, fs::path(owner).parent_path() / fs::path(file).filename())
                   .value_or("");
}

void lead_overflows(const programs::TargetList& list, report::CheckFindings& findings) {
  for (report::Defect& d : findings.defects) {
    if (d.exception != "StackOverflowError" || !d.cause || !d.cause->thrown.empty() || d.thrown_at)
      continue;
    const auto is_there = [&](const report::Cause::Frame& f) {
      return !f.is_users && file_name_of(list, f.owner) == d.where.file;
    };
    const auto own = std::ranges::find_if(d.cause->stack, &report::Cause::Frame::is_users);
    if (own == d.cause->stack.end() || std::ranges::none_of(d.cause->stack, is_there)) continue;
    const report::PlaceInSource line{
        own->line, 0, "this line",
        list.is_project() ? list.project->source_of(own->owner) : file_name_of(list, own->owner)};
    for (report::Property& p : findings.properties)
      if (report::defect_of(findings, p) == &d) p.where = line;
    d.thrown_at = std::exchange(d.where, line);
  }
}

void relocate(const programs::Project& project, const programs::Target& target,
              report::Defect& defect) {
  give_path(project, target, defect.where);
  if (defect.thrown_at) give_path(project, target, *defect.thrown_at);
  for (report::Decision& step : defect.decisions) give_path(project, target, step.where);
  if (!defect.kept.breakage) return;
  give_path(project, target, defect.kept.breakage->test);
  for (report::PlaceInSource& write : defect.kept.breakage->writes)
    give_path(project, target, write);
}

void relocate(const programs::Project& project, const programs::Target& target,
              verdict::Table& method) {
  for (report::PlaceInSource* where : method.locations()) give_path(project, target, *where);
}

std::map<std::string, report::SourceFile> source_files(const programs::Project& project,
                                                       const report::CheckFindings& findings) {
  std::map<std::string, report::SourceFile> all;
  for (const std::string& name : files_in(findings)) {
    if (const fs::path file = fs::path(project.root()) / name; is_file(file)) {
      const fs::path shown = project.root().empty() ? file : file.lexically_normal();
      all.emplace(name, report::SourceFile{shown.string(), source_file(file).in_repository});
    } else if (const auto found = project.is_single() ? find_source(project.wanted().program, name)
                                                      : std::nullopt) {
      all.emplace(name, report::SourceFile{found->string(), {}});
    }
  }
  return all;
}

std::map<std::string, report::SourceFile> source_files(const programs::Targets& targets,
                                                       const report::CheckFindings& findings) {
  const std::set<std::string> names = files_in(findings);
  std::map<std::string, report::SourceFile> all;
  const auto declared =
      targets.java ? declared_sources(targets) : std::map<std::string, fs::path>();
  for (const std::string& name : names) {
    std::optional<fs::path> path;
    if (!targets.java) {
      path = name.empty() ? targets.file : name;
    } else if (const auto at = declared.find(fs::path(name).replace_extension(".java").string());
               at != declared.end()) {
      path = find_source(targets.file, at->second.parent_path() / name);  // or a .jml file
    }
    if (path && is_file(*path)) all.emplace(name, source_file(*path));
  }
  return all;
}

std::map<std::string, report::SourceFile> sources_in(const programs::Project& project,
                                                     const std::set<std::string>& files) {
  report::CheckFindings findings;
  for (const std::string& file : files) findings.properties.emplace_back().where.file = file;
  return source_files(project, findings);
}

std::string openable_path(const programs::Project& project, const std::string& file) {
  const auto sources = sources_in(project, {file});
  return sources.empty() ? file : sources.begin()->second.path;
}

}  // namespace heapsum::check
