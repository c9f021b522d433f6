// SPDX-License-Identifier: Apache-2.0
// The Git commands behind --git. None changes the repository, its index or its working tree. Errors are ready to print.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include <heapsum/base/result.hpp>

namespace heapsum::equiv {

/// The working tree of a repository, and the copy of a revision.
struct Trees {
  /// A file that may differ from the revision, unless Git ignores it. Both paths are in the working tree, and differ for a renamed file.
  struct Change {
    std::filesystem::path from, to;
  };
  /// A part of the working tree that one of the two versions lacks in this clone.
  struct Hole {
    std::filesystem::path path;
    std::string error;
  };

  std::filesystem::path now, old;
  std::vector<Change> changes{};
  std::vector<Hole> holes{};

  /// Returns nothing for a path outside of the repository.
  [[nodiscard]] std::optional<std::filesystem::path> old_path(
      const std::filesystem::path& path) const;
};

/// Copies a revision of the repository around the folder, with its submodules, into a temporary folder.
Result<Trees, std::string> copy_revision(const std::string& revision,
                                         const std::filesystem::path& folder,
                                         const std::string& into);

}  // namespace heapsum::equiv
