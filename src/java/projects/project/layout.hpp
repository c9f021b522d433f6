// SPDX-License-Identifier: Apache-2.0
// The files behind the targets that a user names. Errors are ready to print.
#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include <heapsum/base/result.hpp>
#include <heapsum/programs/wanted.hpp>

namespace heapsum::programs {

/// Code of the target that is not analysed, or not as it is now. A verdict with a gap is inconclusive.
struct Gap {
  std::string of_class, why;
  /// If there is one, no class stands in for the missing one. So the gap matters only if the user selects this source.
  std::string unbuilt_source{};
};

struct Layout {
  std::string root{};                       // empty: the working directory
  std::vector<std::string> sources{};       // .java files that must be compiled
  std::set<std::string> classes{};          // that are compiled already, by internal name
  std::vector<std::string> class_roots{};   // the folders and archives that have these
  std::vector<std::string> source_roots{};  // folders of packages with sources
  std::vector<std::string> dependencies{};  // beside those that the user names
  std::vector<std::string> resources{};     // folders that the program needs on its class path
  std::vector<std::string> modules{};       // the folders of a build
  std::vector<std::string> applications{};  // archives that must be unpacked
  std::map<std::string, std::set<std::string>> classes_by_root{};
  std::vector<Gap> gaps{};
  std::string hint = "-cp or --class-path-file names them";  // for missing dependencies

  void add_class(const std::string& name, const std::string& class_root) {
    classes.insert(name);
    classes_by_root[class_root].insert(name);
  }
};

/// It is not the description of a package or module.
bool is_class_with_code(const std::string& name);

Result<Layout, std::string> layout_of(const Wanted& wanted);

/// Returns `wanted` with the entries of its class path file in its class path.
Result<Wanted, std::string> with_class_path_file(Wanted wanted);
/// Returns the entries of such a file, which are separated by colons or line breaks, and relative to the file.
Result<std::vector<std::string>, std::string> class_path_in(const std::string& file);
/// Joins the parts that are not empty.
std::string joined_path(const std::vector<std::string>& parts);

struct Listing {
  std::vector<std::string> files{};  // sorted
  std::vector<Gap> gaps{};
};

/// Lists the files with that extension below the folder. It skips hidden entries, and follows links, except to a folder that it
/// has seen or that contains the given one.
Listing listing_of(const std::filesystem::path& folder, std::string_view extension);
/// Returns a gap for a broken link, a folder that cannot be read, or a submodule that is not checked out.
std::optional<Gap> gap_at(const std::filesystem::path& path);
/// Returns the files of the listing.
std::vector<std::string> files_below(const std::filesystem::path& folder,
                                     std::string_view extension);
/// Adds the classes below a folder of packages, as far as their names begin with `prefix`: "p/q/".
void add_class_folder(const std::string& folder, const std::string& prefix, Layout& into);

/// The folder has the build file of Maven or Gradle.
bool is_build_root(const std::filesystem::path& folder);
/// Returns the resource folders of the module whose main sources or classes have this file or folder.
std::vector<std::string> resources_around(const std::filesystem::path& target);
/// Adds the modules of a built project. Returns an error, or an empty string.
std::string add_build(const std::string& root, Layout& into);

}  // namespace heapsum::programs
