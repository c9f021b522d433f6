// SPDX-License-Identifier: Apache-2.0
// The folders that the pom.xml of a Maven module names, also through the parent poms in the file system. No plugin is evaluated.
#pragma once

#include <filesystem>

#include "declared.hpp"

namespace heapsum::programs {

/// The modules of every profile count, and so does what precedes a syntax error. Declares nothing if the folder has no pom.xml.
Declared declared_by_pom(const std::filesystem::path& folder);

}  // namespace heapsum::programs
