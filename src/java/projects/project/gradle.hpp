// SPDX-License-Identifier: Apache-2.0
// The folders that the scripts of a Gradle build name literally, in Groovy or Kotlin. No script is run.
#pragma once

#include <filesystem>

#include "declared.hpp"

namespace heapsum::programs {

bool has_gradle_file(const std::filesystem::path& folder);

/// Reads the settings and the build script in the folder, and what the script of the root says about all its projects.
Declared declared_by_gradle(const std::filesystem::path& folder, const std::filesystem::path& root);

}  // namespace heapsum::programs
