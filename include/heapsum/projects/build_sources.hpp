// SPDX-License-Identifier: Apache-2.0
// A Maven or Gradle build by its sources, for a version that nobody has built.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include <heapsum/base/result.hpp>
#include <heapsum/programs/wanted.hpp>

namespace heapsum::programs {

/// A build that is not understood has one of these names among the parts of a project that are left out.
inline constexpr const char *kPom = "pom.xml", *kGradleBuild = "the Gradle build";
inline bool is_part_of_build(std::string_view left_out) {
  return left_out == kPom || left_out == kGradleBuild;
}

struct BuildGap {
  std::string part, why;
};
/// Says why code may be missing from the build at this root.
std::vector<BuildGap> gaps_of_build(const std::string& root);

/// Replaces the root of a build by the Java source folders of its modules, and a class path file by its entries. The
/// dependencies of the build join the class path. The error is ready to print.
Result<Wanted, std::string> with_build_sources(const Wanted& wanted);

/// Returns the source folders of the module that has its classes in the folder, if there is one.
std::vector<std::string> sources_behind(const std::string& class_folder);

/// By the names of its folders, a relative path is not of tests, resources, build logic or build output, and is not hidden.
bool may_be_main_code(const std::string& path);

}  // namespace heapsum::programs
