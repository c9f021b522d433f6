// SPDX-License-Identifier: Apache-2.0
// The folders that the pom.xml of a Maven module names. Parent poms and plugins are not evaluated.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "layout.hpp"

namespace heapsum::programs {

struct Pom {
  /// Those of every profile count. A name is relative to the pom, and is that of a folder or of its pom.
  std::vector<std::string> modules{};
  std::vector<std::string> source_folders{};
  /// The pom may name more than this. What precedes a syntax error is still listed.
  std::vector<Gap> gaps{};
};

/// Returns an empty one if the folder has no pom.xml.
Pom pom_in(const std::filesystem::path& folder);

}  // namespace heapsum::programs
