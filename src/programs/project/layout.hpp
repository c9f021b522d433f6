// SPDX-License-Identifier: Apache-2.0
// The files behind the targets that a user names. Errors are ready to print.
#pragma once

#include <filesystem>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include <heapsum/base/result.hpp>
#include <heapsum/programs/wanted.hpp>

namespace heapsum::programs {

struct Layout {
  std::string root{};                       // empty: the working directory
  std::vector<std::string> sources{};       // .java files that must be compiled
  std::set<std::string> classes{};          // that are compiled already, by internal name
  std::vector<std::string> class_roots{};   // the folders and archives that have these
  std::vector<std::string> source_roots{};  // folders of packages with sources
  std::vector<std::string> dependencies{};  // beside those that the user names
  std::string warnings{};                   // ready to print
  std::string hint = "-cp or --class-path-file names them";  // for missing dependencies
};

Result<Layout, std::string> layout_of(const Wanted& wanted);

/// Returns `wanted` with the entries of its class path file in its class path.
Result<Wanted, std::string> with_class_path_file(Wanted wanted);
/// Returns the entries of such a file, which are separated by colons or line breaks, and relative to the file.
Result<std::vector<std::string>, std::string> class_path_in(const std::string& file);
/// Joins the parts that are not empty.
std::string joined_path(const std::vector<std::string>& parts);

/// Returns the files with that extension below the folder, sorted. It skips hidden folders and does not follow links to folders.
std::vector<std::string> files_below(const std::filesystem::path& folder,
                                     std::string_view extension);
/// Adds the classes below a folder of packages, as far as their names begin with `prefix`: "p/q/".
void add_class_folder(const std::string& folder, const std::string& prefix, Layout& into);

/// The folder has the build file of Maven or Gradle.
bool is_build_root(const std::filesystem::path& folder);
/// Adds the modules of a built project. Returns an error, or an empty string.
std::string add_build(const std::string& root, Layout& into);

}  // namespace heapsum::programs
