// SPDX-License-Identifier: Apache-2.0
#include <heapsum/programs/build_files.hpp>

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>

#include <heapsum/base/files.hpp>

namespace heapsum::programs {

std::optional<std::string> build_file_error(const std::string& file, std::string_view command) {
  const std::filesystem::path path(file);
  if (std::ranges::count(kBuildFiles, path.filename().string()) == 0) return {};
  return fmt::format(
      "{}: error: is a build file, not a program\n  hint: name its project: heapsum {} {}\n", file,
      command, path.has_parent_path() ? path.parent_path().string() : ".");
}

/// A module inherits the dependencies of the build files above it, as far as the root of the repository.
std::optional<std::string> build_file_with_only_junit_5(const std::string& program) {
  namespace fs = std::filesystem;
  constexpr std::array kOfJUnit4{"<groupId>junit</groupId>", "junit:junit", "junit-vintage",
                                 "group: 'junit'", "useJUnit()"};
  constexpr std::array kOfJUnit5{"junit-jupiter", "junit.jupiter", "useJUnitJupiter",
                                 "useJUnitPlatform"};
  std::optional<std::string> found;
  std::error_code missing;
  for (fs::path folder = fs::canonical(program, missing); folder.has_relative_path();
       folder = folder.parent_path()) {
    for (const char* name : kBuildFiles) {
      if (!fs::is_regular_file(folder / name, missing)) continue;
      const auto text = read_file(folder / name);
      const auto has = [&](const char* word) { return text && text.value().contains(word); };
      if (std::ranges::any_of(kOfJUnit4, has)) return {};
      if (!found && std::ranges::any_of(kOfJUnit5, has))
        found = fs::proximate(folder / name, missing).string();
    }
    if (fs::exists(folder / ".git", missing)) break;
  }
  return found;
}

}  // namespace heapsum::programs
