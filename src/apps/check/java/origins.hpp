// SPDX-License-Identifier: Apache-2.0
// Where the code of a check comes from: which classes are a library's, and where the sources of the others are.
#pragma once

#include <map>
#include <set>
#include <string>

#include <heapsum/programs/target.hpp>
#include <heapsum/report/check.hpp>

namespace heapsum::check {

/// Returns the internal names of the classes that come from an archive, unless the checked class comes from the same one.
std::set<std::string> library_classes(const programs::Targets& targets);

/// Finds the source files of the user's code, by the names that source locations have for them.
std::map<std::string, report::SourceFile> source_files(const programs::Targets& targets,
                                                       const report::CheckFindings& findings);

}  // namespace heapsum::check
