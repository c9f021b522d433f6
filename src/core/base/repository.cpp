// SPDX-License-Identifier: Apache-2.0
#include <heapsum/base/repository.hpp>

namespace heapsum {

namespace fs = std::filesystem;

fs::path absolute_path(const fs::path& path) {
  std::error_code failed;
  const fs::path whole = fs::weakly_canonical(fs::absolute(path, failed), failed);
  return failed ? path : whole;
}

bool is_inside(const fs::path& relative) { return !relative.empty() && *relative.begin() != ".."; }

std::optional<fs::path> repository_around(fs::path folder) {
  for (std::error_code ignored; !fs::exists(folder / ".git", ignored);
       folder = folder.parent_path())
    if (!folder.has_relative_path()) return {};
  return folder;
}

std::string path_in_repository(const fs::path& file) {
  const fs::path whole = absolute_path(file);
  const fs::path own = repository_around(whole.parent_path()).value_or(absolute_path("."));
  // A file of a submodule is named from the repository in which the command runs.
  fs::path relative = whole.lexically_relative(repository_around(absolute_path(".")).value_or(own));
  if (!is_inside(relative)) relative = whole.lexically_relative(own);
  return is_inside(relative) ? relative : whole;
}

}  // namespace heapsum
