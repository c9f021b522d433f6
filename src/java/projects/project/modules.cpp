// SPDX-License-Identifier: Apache-2.0
#include "modules.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <set>
#include <sstream>

#include <heapsum/base/files.hpp>
#include <heapsum/base/repository.hpp>
#include <heapsum/projects/build_sources.hpp>

#include "layout.hpp"
#include "pom.hpp"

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

/// Returns the strings behind srcDir, srcDirs or setSrcDirs, where the source set is `main`.
std::vector<std::string> gradle_source_folders(const fs::path& script) {
  std::vector<std::string> all;
  const auto text = read_file(script);
  std::istringstream lines(text ? text.value() : "");
  std::vector<std::string> blocks(
      1);  // the heads of the open blocks, and then the statement so far
  const auto is_within = [&](const char* word) {
    return std::ranges::any_of(blocks, [&](const std::string& b) { return b.contains(word); });
  };
  for (std::string line; std::getline(lines, line);) {
    for (std::size_t at = 0; at < std::min(line.size(), line.find("//")); ++at) {
      const char c = line[at];
      if ((c == '"' || c == '\'') && is_within("rcDir")) {
        const std::size_t end = std::min(line.find(c, at + 1), line.size());
        if (is_within("main") && !is_within("resources"))
          all.push_back(line.substr(at + 1, end - at - 1));
        at = end;
      } else if (c == '{') {
        blocks.emplace_back();
      } else if (c == '}' && blocks.size() > 1) {
        blocks.pop_back();
        blocks.back().clear();
      } else {
        blocks.back() += c;
      }
    }
    if (!line.ends_with(',') && !line.ends_with('[') && !line.ends_with('(')) blocks.back().clear();
  }
  return all;
}

/// Adds the folders that the build file names literally, except for tests and build output.
void add_declared_sources(Module& to) {
  Pom pom = pom_in(to.folder);
  to.gaps = std::move(pom.gaps);
  std::vector<std::string> names = std::move(pom.source_folders);
  for (const char* script : {"build.gradle", "build.gradle.kts"})
    std::ranges::move(gradle_source_folders(to.folder / script), std::back_inserter(names));
  for (std::string& name : names) {
    for (const std::string_view here : {"./", "$projectDir/", "${projectDir}/"})
      if (name.starts_with(here)) name.erase(0, here.size());
    const fs::path folder = to.folder / name;
    const auto overlaps = [&](const fs::path& known) {
      return is_inside(absolute_path(known).lexically_relative(absolute_path(folder))) ||
             is_inside(absolute_path(folder).lexically_relative(absolute_path(known)));
    };
    if (!name.empty() && may_be_main_code(name) &&
        std::ranges::none_of(to.source_folders, overlaps) &&
        std::ranges::none_of(to.release_folders, overlaps))
      add_if_present(folder, to.source_folders);
  }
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

Module module_at(const fs::path& folder, const BuildTool& tool) {
  Module found{folder, &tool};
  for (const char* set : {"main", "commonMain", "jvmMain"})
    for (const char* language : {"java", "kotlin", "scala", "groovy"})
      add_if_present(folder / "src" / set / language, found.source_folders);
  add_release_folders(found);
  add_declared_sources(found);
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

/// A pom may name modules in any folder, such as ../core.
std::vector<fs::path> declared_modules(const fs::path& folder) {
  std::vector<fs::path> all;
  for (const std::string& name : pom_in(folder).modules) {
    const fs::path named = folder / name;
    std::error_code missing;
    add_if_present(fs::is_regular_file(named, missing) ? named.parent_path() : named, all);
  }
  std::erase_if(all, [](const fs::path& named) { return !is_module(named); });
  return all;
}

class ModuleFinder {
 public:
  void visit(const fs::path& folder, const BuildTool& outer) {
    if (!seen_.insert(absolute_path(folder)).second) return;
    if (auto gap = gap_at(folder))
      return all_.push_back({.folder = folder, .tool = &outer, .gaps = {*std::move(gap)}});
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
  return is_present(folder / kPom) || has_gradle_file(folder);
}

const BuildTool& tool_of(const fs::path& root) {
  const bool is_maven = is_present(root / kPom);
  if (is_maven && has_gradle_file(root)) return is_present(root / "build") ? kGradle : kMaven;
  return is_maven ? kMaven : kGradle;
}

std::vector<Module> modules_of(const fs::path& root) {
  ModuleFinder finder;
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
    Module found = module_at(at.parent_path(), at.filename() == "target" ? kMaven : kGradle);
    if (std::ranges::count(found.class_folders, whole) > 0) return found;
  }
  return {};
}

}  // namespace heapsum::programs
