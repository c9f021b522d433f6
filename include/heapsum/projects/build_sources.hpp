// SPDX-License-Identifier: Apache-2.0
// A Maven or Gradle build by its sources, for a version that nobody has built.
#pragma once

#include <string>
#include <vector>

#include <heapsum/base/result.hpp>
#include <heapsum/programs/wanted.hpp>

namespace heapsum::programs {

/// A pom that cannot be read has this name among the parts of a project that are left out.
inline constexpr const char* kPom = "pom.xml";

/// Says why modules may be missing from the build at this root, once for each pom that cannot be read.
std::vector<std::string> unread_poms(const std::string& root);

/// Replaces the root of a build by the Java source folders of its modules, and a class path file by its entries. The
/// dependencies of the build join the class path. The error is ready to print.
Result<Wanted, std::string> with_build_sources(const Wanted& wanted);

/// Returns the source folders of the module that has its classes in the folder, if there is one.
std::vector<std::string> sources_behind(const std::string& class_folder);

/// By the names of its folders, a relative path is not of tests, resources, build logic or build output, and is not hidden.
bool may_be_main_code(const std::string& path);

}  // namespace heapsum::programs
