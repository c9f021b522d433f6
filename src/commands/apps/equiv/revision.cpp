// SPDX-License-Identifier: Apache-2.0
#include "revision.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <optional>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/base/files.hpp>
#include <heapsum/base/repository.hpp>
#include <heapsum/base/text_file.hpp>
#include <heapsum/classfile/class_path_entries.hpp>
#include <heapsum/cluster/codec.hpp>
#include <heapsum/cluster/job.hpp>
#include <heapsum/programs/input_files.hpp>
#include <heapsum/projects/build_sources.hpp>

#include "git/repository.hpp"

namespace heapsum::equiv {

namespace {

namespace fs = std::filesystem;

/// A file of the old jar or folder is gone or has other bytes now.
bool has_changed(const fs::path& old, const fs::path& now) {
  std::error_code failed;
  if (!fs::is_directory(fs::symlink_status(old, failed))) {
    if (!fs::is_regular_file(old, failed)) return false;
    const auto was = read_file(old), is = read_file(now);
    return !was || !is || was.value() != is.value();
  }
  for (fs::directory_iterator at(old, failed), end; !failed && at != end; at.increment(failed))
    if (has_changed(at->path(), now / at->path().filename())) return true;
  return static_cast<bool>(failed);
}

/// Puts the old state of each entry that has changed before the class path. For built classes, that is their old sources.
std::string old_class_path(const programs::Wanted& now, const Trees& trees) {
  if (java_options(now)
          .class_path.empty())  // only a single source is compiled against the working directory
    return has_extension(now.program, ".java") ? trees.old_path(".").value_or("") : "";
  std::vector<std::string> parts;
  for (const std::string& entry : classfile::class_path_entries(
           java_options(now).class_path, classfile::ManifestFolders::near_jar)) {
    std::vector<std::string> origins = programs::sources_behind(entry);
    origins.push_back(entry);
    for (const std::string& origin : origins)
      if (const auto old = trees.old_path(origin); old && has_changed(*old, origin))
        parts.push_back(*old);
  }
  parts.push_back(java_options(now).class_path);
  return fmt::format("{}", fmt::join(parts, ":"));
}

bool lies_in(const fs::path& path, const fs::path& folder) {
  return is_inside(path.lexically_relative(absolute_path(folder)));
}

/// Returns the target in the old tree. A renamed folder is the one that most of its files came from.
fs::path old_target(const fs::path& target, const Trees& trees) {
  fs::path same = trees.old_path(target).value_or("");
  if (std::error_code missing; fs::exists(same, missing)) return same;
  std::map<fs::path, int> origins;
  for (auto [from, to] : trees.changes) {
    if (from == to || !lies_in(to, target)) continue;
    for (; to != target; to = to.parent_path()) from = from.parent_path();
    ++origins[from];
  }
  const auto most = std::ranges::max_element(origins, {}, [](const auto& o) { return o.second; });
  return most == origins.end() ? same : trees.old_path(most->first).value_or("");
}

/// Returns an error if the clone lacks a part of the target or of its class path.
std::string hole_in(const fs::path& target, const std::string& class_path, const Trees& trees) {
  std::vector<std::string> used;
  if (!class_path.empty())
    used = classfile::class_path_entries(class_path, classfile::ManifestFolders::near_jar);
  used.push_back(target);
  for (const Trees::Hole& hole : trees.holes)
    for (const std::string& part : used)
      if (lies_in(hole.path, part) || lies_in(absolute_path(part), hole.path)) return hole.error;
  return {};
}

bool compiles(const programs::Wanted& version, const fs::path& file) {
  const auto has_it = [&](const std::string& folder) { return lies_in(file, folder); };
  return has_extension(file.string(), ".java") &&
         (has_it(version.program) || std::ranges::any_of(version.more, has_it));
}

/// The tests that heapsum writes say so in their first line. They are not part of a version.
bool is_generated_test(const fs::path& file) {
  std::string line;
  std::getline(std::ifstream(file), line);
  return line.starts_with("// Made by heapsum ");
}

/// Returns an error if a source below the target has changed, and neither version has it among its sources.
std::string unread_change(const fs::path& target, const programs::Wanted& old,
                          const programs::Wanted& now, const Trees& trees) {
  for (const auto& [from, to] : trees.changes) {
    const fs::path kind = to.extension();
    if ((kind != ".java" && kind != ".kt" && kind != ".scala" && kind != ".groovy") ||
        to.stem().string().ends_with("-info") || !lies_in(to, target) ||
        !programs::may_be_main_code(to.lexically_relative(target)) || compiles(now, to))
      continue;
    const fs::path was = absolute_path(trees.old_path(from).value_or(from));
    if (!compiles(old, was) && (has_changed(was, to) || has_changed(to, was)) &&
        !is_generated_test(to))
      return fmt::format(
          "{}: error: has changed, but is not among the Java sources that are compared\n"
          "  hint: name each source folder in a run of its own, or build both versions\n",
          to.string());
  }
  return {};
}

/// The files of one version, as they travel to the other ranks.
struct VersionFiles {
  std::string program{}, class_path{};
  std::vector<std::string> more{};
};

void share_version(cluster::Job& job, const std::string& name, const programs::Wanted& version) {
  job.share(name, cluster::encoded(VersionFiles{version.program, java_options(version).class_path,
                                                version.more}));
  job.share(programs::input_files(version).files);
}

programs::Wanted shared_version(const cluster::Job& job, const std::string& name,
                                programs::Wanted version) {
  const auto files = cluster::decoded<VersionFiles>(job.note(name));
  version.program = files.program;
  version.more = files.more;
  return programs::in_copy(std::move(version), files.class_path, job.root());
}

Sources with_versions(Sources given, const programs::Wanted& old, const programs::Wanted& now) {
  given.before = old;
  given.after = now.program;
  given.after_more = now.more;
  given.after_class_path = java_options(now).class_path;
  return given;
}

}  // namespace

Result<Checkout, std::string> checked_out(const Sources& given, cluster::Job* job) {
  if (job != nullptr && job->is_helper())
    return Checkout{nullptr, with_versions(given, shared_version(*job, "old", given.before),
                                           shared_version(*job, "new", given.before))};
  const std::string& path = given.before.program;
  std::error_code failed;
  const fs::path whole = fs::canonical(path, failed);
  if (failed) return Failure{fmt::format("{}: error: there is no such file or folder\n", path)};
  auto made = cage::Scratch::make();
  if (!made) return Failure{fmt::format("heapsum: error: {}\n", made.error())};
  const auto scratch = std::make_shared<const cage::Scratch>(std::move(made).value());
  const auto trees =
      copy_revision(given.revision, fs::is_directory(whole, failed) ? whole : whole.parent_path(),
                    scratch->path());
  if (!trees) return Failure{trees.error()};
  const auto now = programs::with_build_sources(given.before);
  if (!now) return Failure{now.error()};
  if (std::string wrong = hole_in(whole, java_options(now.value()).class_path, trees.value());
      !wrong.empty())
    return Failure{std::move(wrong)};
  programs::Wanted copy = now.value();
  copy.program = old_target(whole, trees.value());
  copy.more.clear();
  if (!fs::exists(copy.program, failed))
    return Failure{
        fmt::format("{}: error: the revision {} does not have it\n", path, given.revision)};
  java_options(copy).class_path = old_class_path(now.value(), trees.value());
  const auto old = programs::with_build_sources(copy);
  if (!old) return Failure{old.error()};
  if (std::string wrong = unread_change(whole, old.value(), now.value(), trees.value());
      !wrong.empty())
    return Failure{std::move(wrong)};
  if (job != nullptr) {
    share_version(*job, "old", old.value());
    share_version(*job, "new", now.value());
  }
  std::vector<programs::BuildGap> unread = programs::gaps_of_build(path);
  for (const auto& [part, why] : programs::gaps_of_build(copy.program))
    unread.push_back({part, fmt::format("in {}, {}", given.revision, why)});
  return Checkout{scratch, with_versions(given, old.value(), now.value()), std::move(unread)};
}

}  // namespace heapsum::equiv
