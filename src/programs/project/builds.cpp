// SPDX-License-Identifier: Apache-2.0
// Maven and Gradle projects with the standard folders. No build file is read, and no build tool is run.
#include <algorithm>
#include <array>
#include <optional>

#include <fmt/format.h>

#include <heapsum/base/text_file.hpp>

#include "layout.hpp"

namespace heapsum::programs {

namespace {

namespace fs = std::filesystem;

struct BuildTool {
  std::string_view classes, class_path_file, compile, dependencies;
};

constexpr BuildTool kMaven{
    "target/classes", "target/classpath.txt", "mvn compile",
    "mvn compile dependency:build-classpath -Dmdep.outputFile=target/classpath.txt writes a file "
    "that heapsum finds"};
constexpr BuildTool kGradle{
    "build/classes/java/main", "build/classpath.txt", "gradle classes",
    "add this to build.gradle and run gradle classpath, which writes a file that heapsum finds:\n"
    "    tasks.register('classpath') { doLast { file('build/classpath.txt').text = "
    "sourceSets.main.compileClasspath.asPath } }"};
constexpr std::string_view kMainSources = "src/main/java";

bool is_present(const fs::path& path) {
  std::error_code missing;
  return fs::exists(path, missing);
}

bool has_gradle_file(const fs::path& folder) {
  return std::ranges::any_of(
      std::array{"build.gradle", "build.gradle.kts", "settings.gradle", "settings.gradle.kts"},
      [&](const char* name) { return is_present(folder / name); });
}

const BuildTool& tool_of(const fs::path& root) {
  const bool is_maven = is_present(root / "pom.xml");
  if (is_maven && has_gradle_file(root)) return is_present(root / "build") ? kGradle : kMaven;
  return is_maven ? kMaven : kGradle;
}

/// A module of Gradle needs no build file of its own.
std::vector<fs::path> modules_of(const fs::path& root, const BuildTool& tool) {
  std::vector<fs::path> folders{root};
  std::vector<fs::path> modules;
  while (!folders.empty()) {
    const fs::path folder = std::move(folders.back());
    folders.pop_back();
    if (is_present(folder / tool.classes) || is_present(folder / kMainSources))
      modules.push_back(folder);
    std::error_code failed;
    for (fs::directory_iterator at(folder, failed), end; !failed && at != end;
         at.increment(failed)) {
      const std::string name = at->path().filename().string();
      const bool is_skipped = name.starts_with('.') || name == "src" || name == "target" ||
                              name == "build" || name == "buildSrc" || name == "node_modules";
      std::error_code broken;
      if (!is_skipped && at->is_directory(broken) && !at->is_symlink(broken))
        folders.push_back(at->path());
    }
  }
  std::ranges::sort(modules);
  return modules;
}

/// Returns a source that has changed since its class was compiled, or that came later than all classes.
std::optional<std::string> changed_source(const fs::path& sources, const fs::path& classes) {
  std::error_code unknown;
  auto newest = fs::file_time_type::min();
  for (const std::string& file : files_below(classes, ".class"))
    newest = std::max(newest, fs::last_write_time(file, unknown));
  for (const std::string& file : files_below(sources, ".java"))
    if (fs::last_write_time(file, unknown) > newest) return file;
  return {};
}

/// Replayed code may read its class path, so a file that came with the project may add jars only.
std::string add_dependencies(const fs::path& file, Layout& into) {
  if (!is_present(file)) return {};
  const auto parts = class_path_in(file.string());
  if (!parts) return parts.error();
  for (const std::string& part : parts.value()) {
    std::error_code missing;
    if (has_extension(part, ".jar") && fs::is_regular_file(part, missing))
      into.dependencies.push_back(part);
  }
  return {};
}

}  // namespace

bool is_build_root(const fs::path& folder) {
  return is_present(folder / "pom.xml") || has_gradle_file(folder);
}

std::string add_build(const std::string& root, Layout& into) {
  const BuildTool& tool = tool_of(root);
  into.hint = tool.dependencies;
  const std::size_t before = into.class_roots.size();
  for (const fs::path& module : modules_of(fs::path(root).lexically_normal(), tool)) {
    const fs::path classes = (module / tool.classes).lexically_normal();
    const fs::path sources = (module / kMainSources).lexically_normal();
    if (const auto changed = changed_source(sources, classes))
      into.warnings += fmt::format(
          "{}: warning: it has changed since the last build, and only the built classes are "
          "read\n  hint: {}\n",
          *changed, tool.compile);
    if (!is_present(classes)) continue;
    into.class_roots.push_back(classes.string());
    into.source_roots.push_back(sources.string());
    add_class_folder(classes.string(), "", into);
    if (std::string wrong = add_dependencies(module / tool.class_path_file, into); !wrong.empty())
      return wrong;
  }
  if (into.class_roots.size() == before)
    return fmt::format("{}: error: the project is not built: it has no {}\n  hint: {}\n", root,
                       tool.classes, tool.compile);
  return {};
}

}  // namespace heapsum::programs
