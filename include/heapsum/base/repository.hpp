// SPDX-License-Identifier: Apache-2.0
// Paths relative to the Git repository around a file, as code hosts need them in SARIF.
#pragma once

#include <filesystem>
#include <optional>
#include <string>

namespace heapsum {

/// Resolves symbolic links, as far as the path exists.
std::filesystem::path absolute_path(const std::filesystem::path& path);
/// The relative path does not leave its folder.
bool is_inside(const std::filesystem::path& relative);
/// Returns the root of the innermost repository that has the absolute folder.
std::optional<std::filesystem::path> repository_around(std::filesystem::path folder);
/// Outside of any repository, the working directory counts as the root. A file outside of the root gets an absolute path.
std::string path_in_repository(const std::filesystem::path& file);

}  // namespace heapsum
