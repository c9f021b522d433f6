// SPDX-License-Identifier: Apache-2.0
// The modules of a Maven or Gradle build, found by their standard folders and by those that a build file names.
#pragma once

#include <filesystem>
#include <optional>
#include <string_view>
#include <vector>

#include "layout.hpp"

namespace heapsum::programs {

struct BuildTool {
  std::string_view classes, class_path_file, compile, recompile, dependencies;
};

struct Module {
  std::filesystem::path folder;
  const BuildTool* tool;
  // Those that exist, one for each language.
  std::vector<std::filesystem::path> class_folders{}, source_folders{};
  std::vector<std::filesystem::path> resource_folders{};  // that are not among the class folders
  std::vector<std::filesystem::path>
      release_folders{};    // sources for other Java releases, such as src/main/java11
  std::vector<Gap> gaps{};  // the folder or its build files are not understood
};

const BuildTool& tool_of(const std::filesystem::path& root);
/// Returns the folders with a build file, main sources or main classes, sorted.
std::vector<Module> modules_of(const std::filesystem::path& root);
/// Returns the module whose main classes are in the folder, after symbolic links are resolved.
std::optional<Module> module_with_classes(const std::filesystem::path& folder);

}  // namespace heapsum::programs
