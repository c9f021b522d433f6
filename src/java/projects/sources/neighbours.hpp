// SPDX-License-Identifier: Apache-2.0
// The sources in the folder of a named source. javac compiles only those that it uses, but an input may also have their subtypes.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include <heapsum/projects/targets.hpp>

namespace heapsum::programs {

/// Returns the .java files of the folder itself, sorted.
std::vector<std::filesystem::path> java_files_in(const std::filesystem::path& folder);

struct Subtypes {
  std::vector<std::string> classes{};  // that were added, by internal name
  std::vector<LeftOut> refused{};      // sources that cannot be compiled
};

/// Compiles the neighbours of the `named` sources that have subtypes of the classes below `into`, and adds their classes
/// there.
Subtypes compile_subtypes(const Wanted& wanted, const std::vector<std::string>& named,
                          const std::string& class_path, const std::string& into);

}  // namespace heapsum::programs
