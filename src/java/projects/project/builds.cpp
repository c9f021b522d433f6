// SPDX-License-Identifier: Apache-2.0
// Maven and Gradle projects: each source of each module has a current class, or is listed as a gap. No build tool is run.
#include <heapsum/projects/build_sources.hpp>

#include <algorithm>
#include <map>
#include <optional>

#include <fmt/format.h>

#include <heapsum/base/repository.hpp>
#include <heapsum/base/text_file.hpp>

#include "layout.hpp"
#include "modules.hpp"
#include "sources/sketch.hpp"
#include "subject.hpp"

namespace heapsum::programs {

namespace {

namespace fs = std::filesystem;

struct ModuleSource {
  fs::path file;
  std::string name;  // of the class that its path suggests
};

std::vector<ModuleSource> sources_of(const Module& of) {
  std::vector<ModuleSource> all;
  for (const fs::path& root : of.source_folders)
    for (const char* extension : {".java", ".kt", ".scala", ".groovy"})
      for (const fs::path file : files_below(root, extension))
        if (is_class_with_code(file.stem()))
          all.push_back({file, file.lexically_relative(root).replace_extension()});
  return all;
}

/// Returns a class file for each source that has one. A class that is not named after a source says which one it came from.
std::map<fs::path, std::string> classes_by_source(const Module& of,
                                                  const std::vector<ModuleSource>& sources) {
  std::map<std::string, std::string> classes;
  for (const fs::path& root : of.class_folders)
    for (const std::string& file : files_below(root, ".class"))
      classes.emplace(fs::path(file).lexically_relative(root).replace_extension(), file);
  std::map<fs::path, std::string> found;
  std::multimap<std::string, fs::path> others;
  for (const auto& [file, name] : sources)
    if (auto own = classes.extract(name))
      found.emplace(file, std::move(own.mapped()));
    else
      others.emplace(file.filename(), file);
  for (const auto& [name, file] : classes) {
    const auto head = others.empty() ? std::nullopt : class_in(file);
    if (!head) continue;
    for (auto [at, end] = others.equal_range(head->source); at != end; ++at)
      if (!found.contains(at->second) &&
          (!has_extension(head->source, ".java") ||
           sketch_of(at->second, "").package == fs::path(name).parent_path()))
        found.emplace(at->second, file);
  }
  return found;
}

std::vector<Gap> gaps_of(const Module& of) {
  const std::vector<ModuleSource> sources = sources_of(of);
  const auto classes = classes_by_source(of, sources);
  std::vector<Gap> all = of.gaps;
  for (const fs::path& root : of.source_folders)
    std::ranges::move(listing_of(root, ".java").gaps, std::back_inserter(all));
  for (const fs::path& root : of.release_folders)
    for (const fs::path file : files_below(root, ".java"))
      if (is_class_with_code(file.stem()))
        all.push_back(
            {file.lexically_relative(root).replace_extension(),
             fmt::format("{} is for another Java release; name its folder in a run of its own",
                         file.string()),
             file});
  for (const auto& [file, name] : sources) {
    std::error_code unknown;
    if (!classes.contains(file)) {
      if (sketch_of(file, "").has_code)
        all.push_back(
            {name, fmt::format("{} is not built; run {}", file.string(), of.tool->compile), file});
    } else if (fs::last_write_time(file, unknown) >
               fs::last_write_time(classes.at(file), unknown)) {
      all.push_back({name, fmt::format("{} has changed since the last build; run {}", file.string(),
                                       of.tool->recompile)});
    }
  }
  return all;
}

/// Replayed code may read its class path, so a file that came with the project may add only jars and the classes of modules.
std::string add_dependencies(const std::vector<Module>& modules, Layout& into) {
  std::set<fs::path> seen;  // modules, jars and class folders
  for (const Module& own : modules)
    for (const fs::path& classes : own.class_folders) seen.insert(absolute_path(classes));
  for (const Module& own : modules) {
    const fs::path file = own.folder / own.tool->class_path_file;
    std::error_code missing;
    if (!fs::exists(file, missing)) continue;
    const auto parts = class_path_in(file);
    if (!parts) return parts.error();
    for (const std::string& part : parts.value()) {
      if (!seen.insert(absolute_path(part)).second) continue;
      const std::optional<Module> sibling = module_with_classes(part);
      if (sibling || (has_extension(part, ".jar") && fs::is_regular_file(part, missing)))
        into.dependencies.push_back(part);
      else if (fs::is_directory(part, missing))
        into.hint =
            fmt::format("--class-path-file {} also adds the folder {}", file.string(), part);
      if (!sibling || !seen.insert(sibling->folder).second) continue;
      std::ranges::copy(sibling->resource_folders, std::back_inserter(into.resources));
      for (Gap& gap : gaps_of(*sibling))
        if (gap.unbuilt_source.empty()) into.gaps.push_back(std::move(gap));
    }
  }
  return {};
}

}  // namespace

std::string add_build(const std::string& root, Layout& into) {
  const BuildTool tool = tool_of(root);
  into.hint = tool.dependencies;
  const std::size_t before = into.class_roots.size();
  const std::vector<Module> modules = modules_of(root);
  for (const Module& one : modules) {
    into.modules.push_back(one.folder);
    std::ranges::move(gaps_of(one), std::back_inserter(into.gaps));
    if (one.class_folders.empty()) continue;
    std::ranges::copy(one.resource_folders, std::back_inserter(into.resources));
    into.source_roots.insert(into.source_roots.end(), one.source_folders.begin(),
                             one.source_folders.end());
    for (const fs::path& classes : one.class_folders) {
      into.class_roots.push_back(classes);
      add_class_folder(classes, "", into);
    }
  }
  if (into.class_roots.size() == before)
    return fmt::format(
        "{}: error: the project is not built: it has no {}\n  hint: {}, or give the folder of the "
        "sources, such as src/main/java\n",
        root, tool.classes, tool.compile);
  return add_dependencies(modules, into);
}

std::vector<BuildGap> gaps_of_build(const std::string& root) {
  std::vector<BuildGap> all;
  if (!is_build_root(root)) return all;
  for (const Module& one : modules_of(root))
    for (const Gap& gap : one.gaps)
      if (is_part_of_build(gap.of_class)) all.push_back({gap.of_class, gap.why});
  return all;
}

Result<Wanted, std::string> with_build_sources(const Wanted& wanted) {
  auto listed = with_class_path_file(wanted);
  if (!listed || !is_build_root(wanted.program)) return listed;
  Wanted whole = std::move(listed).value();
  const auto refusal = [](const fs::path& of, std::string_view why) {
    return Failure{fmt::format("{}: error: {}\n  hint: build both versions, and name their roots\n",
                               of.string(), why)};
  };
  const std::vector<Module> modules = modules_of(wanted.program);
  std::vector<std::string> folders;
  for (const Module& one : modules) {
    for (const Gap& gap : one.gaps)
      if (!is_part_of_build(gap.of_class)) return refusal(one.folder, gap.why);
    for (const ModuleSource& source : sources_of(one))
      if (!has_extension(source.file.string(), ".java"))
        return refusal(source.file, "only Java sources can be compiled");
    const auto has_code = [](const std::string& file) {
      return is_class_with_code(fs::path(file).stem());
    };
    for (const fs::path& classes : one.class_folders)
      if (one.source_folders.empty() &&
          std::ranges::any_of(files_below(classes, ".class"), has_code))
        return refusal(one.folder, "the sources of its classes are not in src/main/java");
    for (const fs::path& folder : one.source_folders)
      if (std::ranges::any_of(files_below(folder, ".java"), has_code)) folders.push_back(folder);
  }
  if (folders.empty())
    return refusal(wanted.program, "the project has no sources in src/main/java");
  Layout layout;
  if (std::string wrong = add_dependencies(modules, layout); !wrong.empty())
    return Failure{std::move(wrong)};
  // javac takes the source of a sibling module's class if that is newer.
  if (!layout.gaps.empty())
    for (const std::string& part : std::vector(layout.dependencies))
      std::ranges::move(sources_behind(part), std::back_inserter(layout.dependencies));
  whole.program = folders[0];
  whole.more.insert(whole.more.end(), folders.begin() + 1, folders.end());
  java_options(whole).class_path =
      joined_path({java_options(whole).class_path, joined_path(layout.dependencies)});
  return whole;
}

std::vector<std::string> sources_behind(const std::string& class_folder) {
  const std::optional<Module> found = module_with_classes(class_folder);
  if (!found) return {};
  return {found->source_folders.begin(), found->source_folders.end()};
}

}  // namespace heapsum::programs
