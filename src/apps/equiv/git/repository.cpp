// SPDX-License-Identifier: Apache-2.0
#include "repository.hpp"

#include <cstdlib>
#include <limits>
#include <sstream>

#include <fmt/format.h>

#include <heapsum/base/repository.hpp>
#include <heapsum/base/text_file.hpp>
#include <heapsum/cage/run.hpp>

namespace heapsum::equiv {

namespace {

namespace fs = std::filesystem;

struct Git {
  fs::path folder;
  std::string scratch;
  std::string index{};  // empty: that of the repository

  /// Returns the output, in which warnings may come first.
  Result<std::string, std::string> operator()(const std::vector<std::string>& arguments) const {
    constexpr std::chrono::minutes kLongest{5};
    cage::Command command{
        .words = {"/usr/bin/env"}, .readable = {}, .folder = scratch, .walls = cage::Walls::open};
    command.limits.file = command.limits.output = std::size_t{1} << 32U;
    command.limits.files = std::numeric_limits<std::size_t>::max();
    command.limits.memory = std::size_t{1} << 36U;  // it maps its packs
    if (!index.empty()) command.words.push_back("GIT_INDEX_FILE=" + index);
    for (const char* name : {"PATH", "HOME", "XDG_CONFIG_HOME"})
      if (const char* value = std::getenv(name))
        command.words.push_back(fmt::format("{}={}", name, value));
    command.words.insert(command.words.end(),
                         {"git", "-C", folder.string(), "-c", "diff.autoRefreshIndex=false"});
    command.words.insert(command.words.end(), arguments.begin(), arguments.end());
    const cage::RunEnd end = cage::run_program(command, {.latest = cage::Clock::now() + kLongest});
    std::string said = end.output;
    if (said.ends_with('\n')) said.pop_back();
    if (end.is_success()) return said;
    return Failure{
        fmt::format("heapsum: error: --git: {}\n", said.empty() ? cage::worded(end) : said)};
  }
};

std::string last_line(const std::string& text) { return text.substr(text.rfind('\n') + 1); }

/// Its functions return an error, or an empty string.
class RevisionCopier {
 public:
  explicit RevisionCopier(Trees& trees) : trees_(trees) {}

  std::string copy(const Git& git, const std::string& revision) {
    const Git old{git.folder, git.scratch, fmt::format("{}/index{}", git.scratch, ++repositories_)};
    if (const auto read = old({"read-tree", "--no-sparse-checkout", "--", revision}); !read) {
      const auto shallow = git({"rev-parse", "--is-shallow-repository"});
      return read.error() + (shallow && last_line(shallow.value()) == "true"
                                 ? "  hint: this clone is shallow; run git fetch --unshallow, or "
                                   "check out with fetch-depth: 0\n"
                                 : "");
    }
    const auto copied =
        old({"checkout-index", "--all", "--prefix=" + (in_copy(git.folder) / "").string()});
    if (!copied) return copied.error();
    if (std::string wrong = complete(old); !wrong.empty()) return wrong;
    if (std::string wrong = list_changes(git, revision); !wrong.empty()) return wrong;
    return list_sparse_files(git);
  }

 private:
  [[nodiscard]] fs::path in_copy(const fs::path& path) const {
    return (trees_.old / path.lexically_relative(trees_.now)).lexically_normal();
  }

  /// Handles the links and submodules among the entries "MODE OBJECT STAGE\tPATH".
  std::string complete(const Git& old) {
    const auto listed = old({"ls-files", "--stage", "-z"});
    if (!listed) return listed.error();
    std::istringstream in(listed.value());
    for (std::string head, name; std::getline(in, head, '\t') && std::getline(in, name, '\0');) {
      std::string mode, object;
      std::istringstream(last_line(head)) >> mode >> object;
      if (mode == "120000") redirect_link(old.folder / name);
      if (mode == "160000") copy_submodule({old.folder / name, old.scratch}, object);
    }
    return {};
  }

  /// An old link must lead to the old file, also if it is absolute, and to the same file if that is outside.
  void redirect_link(const fs::path& link) const {
    std::error_code failed;
    const fs::path text = fs::read_symlink(in_copy(link), failed);
    const fs::path target = (link.parent_path() / text).lexically_normal();
    if (failed || (text.is_relative() && is_inside(target.lexically_relative(trees_.now)))) return;
    fs::remove(in_copy(link), failed);
    fs::create_symlink(trees_.old_path(target).value_or(target), in_copy(link), failed);
  }

  void copy_submodule(const Git& git, const std::string& commit) {
    std::error_code missing;
    if (fs::exists(git.folder / ".git", missing) && copy(git, commit).empty()) return;
    trees_.holes.push_back(
        {git.folder,
         fmt::format(
             "heapsum: error: --git: the commit {} of the submodule {} is not in this clone\n"
             "  hint: run git submodule update --init, and fetch that commit there\n",
             commit, git.folder.string())});
  }

  /// An entry is ":MODES OBJECTS STATUS" and a path; a rename has two paths.
  std::string list_changes(const Git& git, const std::string& revision) {
    const auto listed =
        git({"diff", "--raw", "-z", "--find-renames", "--end-of-options", revision, "--"});
    if (!listed) return listed.error();
    std::istringstream in(listed.value());
    for (std::string head, from; std::getline(in, head, '\0') && std::getline(in, from, '\0');) {
      std::string to = from;
      if (head[head.rfind(' ') + 1] == 'R') std::getline(in, to, '\0');
      trees_.changes.push_back({git.folder / from, git.folder / to});
    }
    return {};
  }

  std::string list_sparse_files(const Git& git) {
    const auto listed = git({"ls-files", "-t", "-z"});
    if (!listed) return listed.error();
    std::istringstream in(listed.value());
    for (std::string entry; std::getline(in, entry, '\0');) {
      entry = last_line(entry);
      if (!entry.starts_with("S ") || !has_extension(entry, ".java")) continue;
      const fs::path file = git.folder / entry.substr(2);
      if (std::error_code missing; !fs::exists(file, missing))
        trees_.holes.push_back(
            {file, fmt::format("heapsum: error: --git: this sparse clone lacks {}\n  hint: add its "
                               "folder with git sparse-checkout add\n",
                               file.string())});
    }
    return {};
  }

  Trees& trees_;
  int repositories_ = 0;
};

}  // namespace

std::optional<fs::path> Trees::old_path(const fs::path& path) const {
  const fs::path relative = absolute_path(path).lexically_relative(now);
  return is_inside(relative) ? std::optional((old / relative).lexically_normal()) : std::nullopt;
}

Result<Trees, std::string> copy_revision(const std::string& revision, const fs::path& folder,
                                         const std::string& into) {
  const auto top = Git{folder, into}({"rev-parse", "--show-toplevel"});
  if (!top) return Failure{top.error()};
  Trees trees{last_line(top.value()), into + "/tree"};
  if (std::string wrong = RevisionCopier(trees).copy({trees.now, into}, revision); !wrong.empty())
    return Failure{std::move(wrong)};
  return trees;
}

}  // namespace heapsum::equiv
