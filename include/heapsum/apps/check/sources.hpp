// SPDX-License-Identifier: Apache-2.0
// The source files that a report shows.
#pragma once

#include <map>
#include <set>
#include <string>

#include <heapsum/findings/check.hpp>
#include <heapsum/projects/project.hpp>

namespace heapsum::check {

/// Finds the files with these paths in the project, and their paths in its repository.
std::map<std::string, report::SourceFile> sources_in(const programs::Project& project,
                                                     const std::set<std::string>& files);
/// Returns the path of one such file from the working directory, or its name if it is not found.
std::string openable_path(const programs::Project& project, const std::string& file);

}  // namespace heapsum::check
