// SPDX-License-Identifier: Apache-2.0
#include "modules.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <map>
#include <set>

#include <fmt/format.h>

#include <heapsum/base/repository.hpp>
#include <heapsum/projects/build_sources.hpp>

#include "gradle.hpp"
#include "layout.hpp"
#include "pom.hpp"
#include "sources/sketch.hpp"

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

/// A module may have the files of both tools.
Declared declared_in(const fs::path& folder, const fs::path& root) {
  Declared all = declared_by_pom(folder);
  if (is_present(folder / kPom) && !has_gradle_file(folder)) return all;
  const Declared more = declared_by_gradle(folder, root);
  all.modules.append_range(more.modules);
  all.source_folders.append_range(more.source_folders);
  all.gaps.append_range(more.gaps);
  all.may_have_other_folders |= !is_present(folder / kPom);  // a plugin may set any
  return all;
}

void add_source_folder(const fs::path& folder, Module& to) {
  const auto overlaps = [&](const fs::path& known) {
    return is_inside(absolute_path(known).lexically_relative(absolute_path(folder))) ||
           is_inside(absolute_path(folder).lexically_relative(absolute_path(known)));
  };
  if (std::ranges::none_of(to.source_folders, overlaps) &&
      std::ranges::none_of(to.release_folders, overlaps))
    add_if_present(folder, to.source_folders);
}

/// Finds src/main/java11 and src/java11/java.
void add_release_folders(Module& to) {
  const auto is_for_release = [](const std::string& name) {
    return name.starts_with("java") && std::isdigit(static_cast<unsigned char>(name.back())) != 0;
  };
  for (const fs::path& folder : folders_in(to.folder / "src/main"))
    if (is_for_release(folder.filename())) to.release_folders.push_back(folder);
  for (const fs::path& folder : folders_in(to.folder / "src"))
    if (is_for_release(folder.filename())) add_if_present(folder / "java", to.release_folders);
}

/// Replayed code may read these folders, so no link may lead out of the module.
std::vector<fs::path> resources_in(const fs::path& module_folder) {
  for (const char* name :
       {"build/resources/main", "build/processedResources/jvm/main", "src/main/resources"})
    if (const fs::path folder = module_folder / name;
        is_present(folder) &&
        is_inside(absolute_path(folder).lexically_relative(absolute_path(module_folder))))
      return {folder.lexically_normal()};
  return {};
}

Module module_at(const fs::path& folder, const BuildTool& tool, const Declared& declared) {
  Module found{.folder = folder, .tool = &tool, .gaps = declared.gaps};
  for (const char* set : {"main", "commonMain", "jvmMain"})
    for (const char* language : {"java", "kotlin", "scala", "groovy"})
      add_if_present(folder / "src" / set / language, found.source_folders);
  add_release_folders(found);
  for (const fs::path& named : declared.source_folders) add_source_folder(named, found);
  if (&tool == &kMaven) {
    add_if_present(folder / tool.classes, found.class_folders);
    return found;
  }
  found.resource_folders = resources_in(folder);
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

/// A build that heapsum knows only in part may compile any folder. So each root of packages with main code counts.
void add_undeclared_sources(Module& to) {
  const auto is_in_other_module = [&](fs::path file) {
    while (!(file = file.parent_path()).empty())
      if (is_module(to.folder / file)) return true;
    return false;
  };
  for (const fs::path file : files_below(to.folder, ".java")) {
    const fs::path relative = file.lexically_relative(to.folder);
    const bool is_in_other_source_set =
        *relative.begin() == "src" && std::ranges::contains(relative, fs::path("java"));
    if (!may_be_main_code(relative) || is_in_other_source_set || is_in_other_module(relative))
      continue;
    fs::path root = relative.parent_path();
    for (fs::path package = sketch_of(file, "").package;
         !package.empty() && package.filename() == root.filename(); package = package.parent_path())
      root = root.parent_path();
    add_source_folder(to.folder / root, to);
  }
}

class ModuleFinder {
 public:
  /// The root names its modules, which may lie in any folder, such as ../core. They may name further ones.
  explicit ModuleFinder(fs::path root) : root_(std::move(root)) {
    for (std::vector pending{root_}; !pending.empty();) {
      const fs::path folder = pending.back();
      pending.pop_back();
      if (named_.insert(absolute_path(folder)).second)
        pending.append_range(declared(folder).modules);
    }
  }

  void visit(const fs::path& folder, const BuildTool& outer) {
    if (!seen_.insert(absolute_path(folder)).second) return;
    if (auto gap = gap_at(folder))
      return all_.push_back({.folder = folder, .tool = &outer, .gaps = {*std::move(gap)}});
    const BuildTool& tool = is_build_root(folder) ? tool_of(folder) : outer;
    const bool is_named = named_.contains(absolute_path(folder));
    const Declared& own = declared(folder);
    Module found = built_module_at(folder, tool, own);
    const bool is_in_build = is_named || !found.class_folders.empty();
    if (!is_in_build && own.may_be_template) return;
    const std::size_t before = all_.size();
    for (const fs::path& inner : folders_in(folder))
      if (may_have_modules(inner)) visit(inner, tool);
    for (const fs::path& named : own.modules)
      if (auto gap = gap_of_named(named, tool))
        found.gaps.push_back(*std::move(gap));
      else
        visit(named, tool);
    if (!is_named && !is_module(folder)) return;
    if (!is_in_build) found.gaps.clear();
    // A build file may move the packages up into src.
    if (all_.size() == before && found.source_folders.empty() &&
        std::ranges::all_of(folders_in(folder / "src"), may_have_modules))
      add_if_present(folder / "src", found.source_folders);
    if (is_named && folder != root_ && own.may_have_other_folders && found.source_folders.empty())
      add_undeclared_sources(found);
    all_.push_back(std::move(found));
  }

  std::vector<Module> sorted() && {
    std::ranges::sort(all_, {}, &Module::folder);
    return std::move(all_);
  }

 private:
  const Declared& declared(const fs::path& folder) {
    const auto [known, is_new] = declared_.try_emplace(absolute_path(folder));
    if (is_new) known->second = declared_in(folder, root_);
    return known->second;
  }

  static Module built_module_at(const fs::path& folder, const BuildTool& tool,
                                const Declared& declared) {
    Module found = module_at(folder, tool, declared);
    if (!found.class_folders.empty()) return found;
    Module other = module_at(folder, &tool == &kMaven ? kGradle : kMaven, declared);
    return other.class_folders.empty() ? found : other;
  }

  /// A project of Gradle may be any folder. A submodule that is not checked out has a gap of its own.
  static std::optional<Gap> gap_of_named(const fs::path& folder, const BuildTool& tool) {
    const bool is_maven = &tool == &kMaven;
    if (is_present(folder) && (!is_maven || is_module(folder) || gap_at(folder))) return {};
    return Gap{is_maven ? kPom : kGradleBuild,
               fmt::format("the build names the module {}, which {}", folder.string(),
                           is_present(folder) ? "has no pom.xml" : "is missing")};
  }

  const fs::path root_;
  std::map<fs::path, Declared> declared_{};
  std::set<fs::path> named_{}, seen_{};
  std::vector<Module> all_{};
};

}  // namespace

bool is_build_root(const fs::path& folder) {
  return is_present(folder / kPom) || has_gradle_file(folder);
}

const BuildTool& tool_of(const fs::path& root) {
  const bool is_maven = is_present(root / kPom);
  if (is_maven && has_gradle_file(root)) return is_present(root / "build") ? kGradle : kMaven;
  return is_maven ? kMaven : kGradle;
}

std::vector<Module> modules_of(const fs::path& root) {
  ModuleFinder finder(root.lexically_normal());
  finder.visit(root.lexically_normal(), tool_of(root));
  return std::move(finder).sorted();
}

bool may_be_main_code(const std::string& path) {
  return std::ranges::none_of(fs::path(path),
                              [](const std::string& part) {
                                return part == "test" || part == "tests" ||
                                       part == "testFixtures" || part.ends_with("Test") ||
                                       part.ends_with("-test") || part == "resources" ||
                                       part == "buildSrc" || part == "target" || part == "build" ||
                                       (part.starts_with('.') && !part.ends_with('.'));
                              }) &&
         !("/" + path + "/").contains("/src/it/");
}

std::vector<std::string> resources_around(const fs::path& target) {
  std::vector<fs::path> found;
  if (!is_present(target)) return {};
  for (fs::path at = absolute_path(target); found.empty() && at.has_relative_path();
       at = at.parent_path()) {
    if (at.filename() == "src")
      found = resources_in(at.parent_path());
    else if (const auto built = at.filename() == "main" ? module_with_classes(at) : std::nullopt)
      found = built->resource_folders;
  }
  return {found.begin(), found.end()};
}

std::optional<Module> module_with_classes(const fs::path& folder) {
  const fs::path whole = absolute_path(folder);
  for (fs::path at = whole; at.has_relative_path(); at = at.parent_path()) {
    if (at.filename() != "target" && at.filename() != "build") continue;
    const fs::path home = at.parent_path();
    Module found =
        module_at(home, at.filename() == "target" ? kMaven : kGradle, declared_in(home, home));
    if (std::ranges::count(found.class_folders, whole) > 0) return found;
  }
  return {};
}

}  // namespace heapsum::programs
