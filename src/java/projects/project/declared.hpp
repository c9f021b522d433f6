// SPDX-License-Identifier: Apache-2.0
// What the build files of one folder say about its modules and sources.
#pragma once

#include <filesystem>
#include <vector>

#include "layout.hpp"

namespace heapsum::programs {

struct Declared {
  /// The folders need not exist.
  std::vector<std::filesystem::path> modules{}, source_folders{};
  /// A file that cannot be read, or a setting for folders that cannot be resolved.
  std::vector<Gap> gaps{};
  /// A parent pom or a plugin that heapsum does not have may name further source folders.
  bool may_have_other_folders = false;
  /// The pom is malformed, or its own name is a placeholder.
  bool may_be_template = false;
};

}  // namespace heapsum::programs
