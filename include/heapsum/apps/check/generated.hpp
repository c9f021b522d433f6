// SPDX-License-Identifier: Apache-2.0
// A check of generated classes that call the code of a project.
#pragma once

#include <string>
#include <vector>

#include <heapsum/projects/project.hpp>

namespace heapsum::check {

/// Copies the project's classes into the folder of the generated ones, so that inputs have the same classes as in any check.
/// Returns the wish to check just the generated ones.
programs::Wanted beside_project(const programs::Project& project, const std::string& folder,
                                const std::string& class_path, std::vector<std::string> generated);

}  // namespace heapsum::check
