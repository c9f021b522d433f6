// SPDX-License-Identifier: Apache-2.0
#include "modules.hpp"

#include <algorithm>
#include <array>
#include <set>

#include <heapsum/base/files.hpp>
#include <heapsum/base/repository.hpp>

#include "layout.hpp"

namespace heapsum::programs {

namespace {

namespace fs = std::filesystem;

constexpr BuildTool kMaven{
    "target/classes", "target/classpath.txt", "mvn compile", "mvn clean compile",
    "mvn compile dependency:build-classpath -Dmdep.outputFile=target/classpath.txt writes a file "
    "that heapsum finds"};
// An init script serves builds in Groovy and Kotlin alike. The action uses no project, as the configuration cache demands.
constexpr BuildTool kGradle{
    "build/classes/java/main", "build/classpath.txt", "gradle classes", "gradle clean classes",
    R"(add this to a new file heapsum.gradle and run gradle -I heapsum.gradle classpath, which writes files that heapsum finds:
    allprojects { p -> p.plugins.withId('java') { p.tasks.register('classpath') {
      def path = p.files(p.sourceSets.main.compileClasspath), out = p.file('build/classpath.txt')
      dependsOn 'classes', path
      doLast { out.parentFile.mkdirs(); out.text = path.asPath } } } })"};

bool is_present(const fs::path& path) {
  std::error_code missing;
  return fs::exists(path, missing);
}

bool has_gradle_file(const fs::path& folder) {
  return std::ranges::any_of(
      std::array{"build.gradle", "build.gradle.kts", "settings.gradle", "settings.gradle.kts"},
      [&](const char* name) { return is_present(folder / name); });
}

std::set<fs::path> folders_in(const fs::path& folder) {
  std::set<fs::path> all;
  std::error_code failed;
  for (fs::directory_iterator at(folder, failed), end; !failed && at != end; at.increment(failed))
    if (std::error_code broken; at->is_directory(broken)) all.insert(at->path().lexically_normal());
  return all;
}

void add_if_present(const fs::path& path, std::vector<fs::path>& into) {
  if (is_present(path)) into.push_back(path.lexically_normal());
}

Module module_at(const fs::path& folder, const BuildTool& tool) {
  Module found{folder, &tool};
  for (const char* set : {"main", "commonMain", "jvmMain"})
    for (const char* language : {"java", "kotlin", "scala", "groovy"})
      add_if_present(folder / "src" / set / language, found.source_folders);
  if (&tool == &kMaven) {
    add_if_present(folder / tool.classes, found.class_folders);
    return found;
  }
  for (const fs::path& language : folders_in(folder / "build/classes"))
    for (const char* set : {"main", "jvm/main"})
      add_if_present(language / set, found.class_folders);
  return found;
}

/// A module of Gradle needs no build file of its own.
bool is_module(const fs::path& folder) {
  return is_build_root(folder) || is_present(folder / "src/main") ||
         is_present(folder / "src/jvmMain") || is_present(folder / "target/classes") ||
         is_present(folder / "build/classes");
}

/// Source sets and build output have no modules, but may have sample projects. A name alone does not make a folder one of them.
bool may_have_modules(const fs::path& folder) {
  const std::string name = folder.filename();
  if (name.starts_with('.') || name == "buildSrc" || name == "node_modules") return false;
  if (is_module(folder)) return true;
  if (std::error_code broken; fs::is_symlink(folder, broken)) return false;
  if (name == "target" || name == "build") return !is_present(folder / "classes");
  const bool is_source_set =
      name == "main" || name == "test" || name == "it" || is_present(folder / "resources");
  return folder.parent_path().filename() != "src" || !is_source_set;
}

/// A pom may name modules in any folder, such as ../core.
std::vector<fs::path> declared_modules(const fs::path& folder) {
  constexpr std::string_view kTag = "<module>";
  std::vector<fs::path> all;
  const auto pom = read_file(folder / "pom.xml");
  if (!pom) return all;
  const std::string& text = pom.value();
  for (std::size_t at = text.find('<'); at != std::string::npos; at = text.find('<', at)) {
    const std::string_view rest = std::string_view(text).substr(at);
    if (rest.starts_with(kTag))
      add_if_present(folder / rest.substr(kTag.size(), rest.find('<', 1) - kTag.size()), all);
    at = rest.starts_with("<!--") ? text.find("-->", at) : at + 1;
  }
  std::erase_if(all, [](const fs::path& named) { return !is_module(named); });
  return all;
}

class ModuleFinder {
 public:
  void visit(const fs::path& folder, const BuildTool& outer) {
    if (!seen_.insert(absolute_path(folder)).second) return;
    const BuildTool& tool = is_build_root(folder) ? tool_of(folder) : outer;
    const std::size_t before = all_.size();
    for (const fs::path& inner : folders_in(folder))
      if (may_have_modules(inner)) visit(inner, tool);
    for (const fs::path& named : declared_modules(folder)) visit(named, tool);
    if (!is_module(folder)) return;
    Module found = module_at(folder, tool);
    if (Module other = module_at(folder, &tool == &kMaven ? kGradle : kMaven);
        found.class_folders.empty() && !other.class_folders.empty())
      found = std::move(other);
    // A build file may move the packages up into src.
    if (all_.size() == before && found.source_folders.empty() &&
        std::ranges::all_of(folders_in(folder / "src"), may_have_modules))
      add_if_present(folder / "src", found.source_folders);
    all_.push_back(std::move(found));
  }

  std::vector<Module> sorted() && {
    std::ranges::sort(all_, {}, &Module::folder);
    return std::move(all_);
  }

 private:
  std::set<fs::path> seen_{};
  std::vector<Module> all_{};
};

}  // namespace

bool is_build_root(const fs::path& folder) {
  return is_present(folder / "pom.xml") || has_gradle_file(folder);
}

const BuildTool& tool_of(const fs::path& root) {
  const bool is_maven = is_present(root / "pom.xml");
  if (is_maven && has_gradle_file(root)) return is_present(root / "build") ? kGradle : kMaven;
  return is_maven ? kMaven : kGradle;
}

std::vector<Module> modules_of(const fs::path& root) {
  ModuleFinder finder;
  finder.visit(root.lexically_normal(), tool_of(root));
  return std::move(finder).sorted();
}

std::optional<Module> module_with_classes(const fs::path& folder) {
  const fs::path whole = absolute_path(folder);
  for (fs::path at = whole; at.has_relative_path(); at = at.parent_path()) {
    if (at.filename() != "target" && at.filename() != "build") continue;
    Module found = module_at(at.parent_path(), at.filename() == "target" ? kMaven : kGradle);
    if (std::ranges::count(found.class_folders, whole) > 0) return found;
  }
  return {};
}

}  // namespace heapsum::programs
