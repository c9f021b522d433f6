// SPDX-License-Identifier: Apache-2.0
#include "revision.hpp"

#include <cstdlib>
#include <filesystem>
#include <limits>
#include <optional>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/base/files.hpp>
#include <heapsum/base/repository.hpp>
#include <heapsum/base/text_file.hpp>
#include <heapsum/cage/run.hpp>
#include <heapsum/classfile/class_path_entries.hpp>
#include <heapsum/cluster/codec.hpp>
#include <heapsum/cluster/job.hpp>
#include <heapsum/programs/build_sources.hpp>
#include <heapsum/programs/input_files.hpp>

namespace heapsum::equiv {

namespace {

namespace fs = std::filesystem;

/// Runs Git in a folder, with an index of its own. Returns its last line of output.
Result<std::string, std::string> git(const fs::path& folder, const std::string& scratch,
                                     const std::vector<std::string>& arguments) {
  constexpr std::chrono::minutes kLongest{5};
  cage::Command command{.words = {"/usr/bin/env", "GIT_INDEX_FILE=" + scratch + "/index"},
                        .readable = {},
                        .folder = scratch,
                        .walls = cage::Walls::open};
  command.limits.file = std::size_t{1} << 32U;
  command.limits.files = std::numeric_limits<std::size_t>::max();
  command.limits.memory = std::size_t{1} << 36U;  // it maps its packs
  for (const char* name : {"PATH", "HOME", "XDG_CONFIG_HOME"})
    if (const char* value = std::getenv(name))
      command.words.push_back(fmt::format("{}={}", name, value));
  command.words.insert(command.words.end(), {"git", "-C", folder.string()});
  command.words.insert(command.words.end(), arguments.begin(), arguments.end());
  const cage::RunEnd end = cage::run_program(command, {.latest = cage::Clock::now() + kLongest});
  std::string said = end.output;
  if (said.ends_with('\n')) said.pop_back();
  if (end.is_success()) return said.substr(said.rfind('\n') + 1);
  return Failure{
      fmt::format("heapsum: error: --git: {}\n", said.empty() ? cage::worded(end) : said)};
}

/// The working tree of a repository, and the copy of a revision.
struct Trees {
  fs::path now, old;

  /// Returns nothing for a path outside of the repository.
  [[nodiscard]] std::optional<fs::path> old_path(const fs::path& path) const {
    const fs::path relative = absolute_path(path).lexically_relative(now);
    return is_inside(relative) ? std::optional((old / relative).lexically_normal()) : std::nullopt;
  }
};

Result<Trees, std::string> copy_revision(const std::string& revision, const fs::path& folder,
                                         const std::string& into) {
  const auto top = git(folder, into, {"rev-parse", "--show-toplevel"});
  if (!top) return Failure{top.error()};
  if (const auto read = git(top.value(), into, {"read-tree", "--", revision}); !read)
    return Failure{read.error()};
  const auto copied =
      git(top.value(), into, {"checkout-index", "--all", "--prefix=" + into + "/tree/"});
  if (!copied) return Failure{copied.error()};
  return Trees{top.value(), into + "/tree"};
}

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
  if (now.class_path.empty())  // only a single source is compiled against the working directory
    return has_extension(now.program, ".java") ? trees.old_path(".").value_or("") : "";
  std::vector<std::string> parts;
  for (const std::string& entry :
       classfile::class_path_entries(now.class_path, classfile::ManifestFolders::near_jar)) {
    std::vector<std::string> origins = programs::sources_behind(entry);
    origins.push_back(entry);
    for (const std::string& origin : origins)
      if (const auto old = trees.old_path(origin); old && has_changed(*old, origin))
        parts.push_back(*old);
  }
  parts.push_back(now.class_path);
  return fmt::format("{}", fmt::join(parts, ":"));
}

/// The files of one version, as they travel to the other ranks.
struct VersionFiles {
  std::string program{}, class_path{};
  std::vector<std::string> more{};
};

void share_version(cluster::Job& job, const std::string& name, const programs::Wanted& version) {
  job.share(name,
            cluster::encoded(VersionFiles{version.program, version.class_path, version.more}));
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
  given.after_class_path = now.class_path;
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
  programs::Wanted copy = now.value();
  copy.program = trees.value().old_path(whole).value_or("");
  copy.more.clear();
  if (!fs::exists(copy.program, failed))
    return Failure{
        fmt::format("{}: error: the revision {} does not have it\n", path, given.revision)};
  copy.class_path = old_class_path(now.value(), trees.value());
  const auto old = programs::with_build_sources(copy);
  if (!old) return Failure{old.error()};
  if (job != nullptr) {
    share_version(*job, "old", old.value());
    share_version(*job, "new", now.value());
  }
  return Checkout{scratch, with_versions(given, old.value(), now.value())};
}

}  // namespace heapsum::equiv
