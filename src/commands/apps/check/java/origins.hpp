// SPDX-License-Identifier: Apache-2.0
// Where the code of a check comes from: which classes are a library's, and where the sources of the others are.
#pragma once

#include <map>
#include <set>
#include <string>

#include <heapsum/findings/check.hpp>
#include <heapsum/projects/project.hpp>
#include <heapsum/projects/target_list.hpp>

#include "attempt/checked_method.hpp"

namespace heapsum::check {

/// Returns the internal names of the classes that come from an archive, unless the checked class comes from the same one.
std::set<std::string> library_classes(const programs::Targets& targets);
/// The same for one target. `checked` has its class path and the checked class.
std::set<std::string> library_classes(programs::JavaSubject& checked,
                                      const programs::Target& target);
/// Returns the classes of the target that come from the project's dependencies.
std::set<std::string> library_classes(const programs::Project& project,
                                      const programs::Target& target);

bool is_library_class(const programs::TargetList& list, const std::string& name);
/// Returns the path of a class's source. The file need not exist.
std::string source_path(const programs::TargetList& list, const std::string& owner);
/// An overflow inside the JDK moves to the user's line that leads there. Its fingerprints stay those of `thrown_at`.
void lead_overflows(const programs::TargetList& list, report::CheckFindings& findings);

/// Gives the source locations of a method the paths of their files in the project.
void relocate(const programs::Project& project, const programs::Target& target,
              verdict::Table& method);
void relocate(const programs::Project& project, const programs::Target& target,
              report::Defect& defect);
/// Finds the source files of findings whose locations have these paths.
std::map<std::string, report::SourceFile> source_files(const programs::Project& project,
                                                       const report::CheckFindings& findings);

/// Finds the source files of the user's code, by the names that source locations have for them.
std::map<std::string, report::SourceFile> source_files(const programs::Targets& targets,
                                                       const report::CheckFindings& findings);

}  // namespace heapsum::check
