// SPDX-License-Identifier: Apache-2.0
#include "origins.hpp"

#include <array>
#include <filesystem>
#include <optional>
#include <system_error>
#include <vector>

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

fs::path absolute_path(const fs::path& path) {
  std::error_code failed;
  const fs::path whole = fs::weakly_canonical(fs::absolute(path, failed), failed);
  return failed ? path : whole;
}

/// The classes of the targets that are not the JDK's, by internal name.
std::set<std::string> classes_beside_jdk(const programs::Targets& targets) {
  std::set<std::string> all;
  for (const programs::Target& target : targets.methods)
    if (target.java)
      for (const auto& [lowered, name] : target.java->classes)
        if (!classfile::is_of_the_runtime(name)) all.insert(name);
  return all;
}

/// Empty for a class in a folder, or a generated one.
std::string archive_of(classfile::ClassPath& classes, const std::string& name) {
  const classfile::Search found = classes.bytes_of(name);
  if (!found || !found.value() || is_file(found.value()->place)) return {};
  return found.value()->place.substr(0, found.value()->place.rfind("!/"));
}

std::optional<fs::path> repository_around(fs::path folder) {
  for (std::error_code ignored; !fs::exists(folder / ".git", ignored);
       folder = folder.parent_path())
    if (!folder.has_relative_path()) return {};
  return folder;
}

bool is_inside(const fs::path& relative) { return !relative.empty() && *relative.begin() != ".."; }

/// Outside of any repository, the working directory counts as the root.
report::SourceFile source_file(const fs::path& path) {
  const fs::path whole = absolute_path(path);
  const fs::path own = repository_around(whole.parent_path()).value_or(absolute_path("."));
  // A file of a submodule is named from the repository in which the check runs.
  fs::path relative = whole.lexically_relative(repository_around(absolute_path(".")).value_or(own));
  if (!is_inside(relative)) relative = whole.lexically_relative(own);
  return {path.string(), (is_inside(relative) ? relative : whole).string()};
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

}  // namespace

std::set<std::string> library_classes(const programs::Targets& targets) {
  if (!targets.java) return {};
  classfile::ClassPath& classes = targets.java->classes();
  const std::string own = archive_of(classes, targets.java->name());
  std::set<std::string> all = classes_beside_jdk(targets);
  std::erase_if(all, [&](const std::string& name) {
    const std::string archive = archive_of(classes, name);
    return archive.empty() || archive == own;
  });
  return all;
}

std::map<std::string, report::SourceFile> source_files(const programs::Targets& targets,
                                                       const report::CheckFindings& findings) {
  std::set<std::string> names;
  for (const report::Property& p : findings.properties) names.insert(p.where.file);
  for (const auto* defects : {&findings.defects, &findings.unconfirmed})
    for (const report::Defect& d : *defects) {
      names.insert(d.where.file);
      for (const report::Decision& step : d.decisions) names.insert(step.where.file);
    }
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

}  // namespace heapsum::check
