// SPDX-License-Identifier: Apache-2.0
#include <heapsum/programs/build_files.hpp>

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>

namespace heapsum::programs {

std::optional<std::string> build_file_error(const std::string& file, std::string_view command) {
  const std::filesystem::path path(file);
  if (std::ranges::count(kBuildFiles, path.filename().string()) == 0) return {};
  return fmt::format(
      "{}: error: is a build file, not a program\n  hint: name its project: heapsum {} {}\n", file,
      command, path.has_parent_path() ? path.parent_path().string() : ".");
}

}  // namespace heapsum::programs
