// SPDX-License-Identifier: Apache-2.0
#include "repository.hpp"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <iterator>
#include <limits>
#include <sstream>

#include <fmt/format.h>
#include <unistd.h>

#include <heapsum/base/repository.hpp>
#include <heapsum/base/text_file.hpp>
#include <heapsum/cage/run.hpp>

namespace heapsum::equiv {

namespace {

namespace fs = std::filesystem;

/// The user's variables may say where the repository is. That does not hold for its submodules.
enum class Repository : std::uint8_t { users, submodule };

/// Returns the part of the environment that Git gets, as "NAME=VALUE". A trace would mix with its output.
std::vector<std::string> git_environment(Repository repository) {
  constexpr auto kLocating = std::to_array<std::string_view>(
      {"GIT_DIR", "GIT_WORK_TREE", "GIT_COMMON_DIR", "GIT_INDEX_FILE", "GIT_OBJECT_DIRECTORY",
       "GIT_ALTERNATE_OBJECT_DIRECTORIES", "GIT_IMPLICIT_WORK_TREE", "GIT_GRAFT_FILE",
       "GIT_SHALLOW_FILE", "GIT_PREFIX"});
  std::vector<std::string> all;
  for (char** entry = environ; *entry != nullptr; ++entry) {
    const std::string_view text = *entry, name = text.substr(0, text.find('='));
    const bool is_passed = name == "PATH" || name == "HOME" || name == "XDG_CONFIG_HOME" ||
                           (name.starts_with("GIT_") && !name.starts_with("GIT_TRACE"));
    if (!is_passed || name == text ||
        (repository == Repository::submodule && std::ranges::count(kLocating, name) > 0))
      continue;
    // Git runs in another folder than the user's.
    const std::string_view value = text.substr(name.size() + 1);
    const bool is_folder = (name == "GIT_DIR" || name == "GIT_WORK_TREE") && !value.empty();
    all.push_back(fmt::format("{}={}", name, is_folder ? absolute_path(value).string() : value));
  }
  return all;
}

struct Git {
  fs::path folder;
  std::string scratch;
  Repository repository = Repository::users;
  std::string index{};  // empty: that of the repository

  /// Returns the output, in which warnings may come first.
  Result<std::string, std::string> operator()(const std::vector<std::string>& arguments) const {
    constexpr std::chrono::minutes kLongest{5};
    cage::Command command{
        .words = {"/usr/bin/env"}, .readable = {}, .folder = scratch, .walls = cage::Walls::open};
    command.limits.file = command.limits.output = std::size_t{1} << 32U;
    command.limits.files = std::numeric_limits<std::size_t>::max();
    command.limits.memory = std::size_t{1} << 36U;  // it maps its packs
    command.environment = git_environment(repository);
    if (!index.empty()) command.environment.push_back("GIT_INDEX_FILE=" + index);
    command.words.insert(command.words.end(),
                         {"git", "-C", folder.string(), "-c", "diff.autoRefreshIndex=false"});
    command.words.insert(command.words.end(), arguments.begin(), arguments.end());
    const cage::RunEnd end =
        cage::run_program(command, {.deadline = cage::Clock::now() + kLongest});
    std::string said = end.output;
    if (said.ends_with('\n')) said.pop_back();
    if (end.is_success()) return said;
    return Failure{
        fmt::format("heapsum: error: --git: {}\n", said.empty() ? cage::worded(end) : said)};
  }
};

std::string last_line(const std::string& text) { return text.substr(text.rfind('\n') + 1); }

struct Tagged {
  char tag;
  fs::path file;
};

/// Reads the entries "TAG PATH" of `git ls-files -z`.
std::vector<Tagged> tagged_files(const Git& git, const std::string& listed) {
  std::vector<Tagged> all;
  std::istringstream in(listed);
  for (std::string entry; std::getline(in, entry, '\0');)
    if (entry = last_line(entry); entry.size() > 2)
      all.push_back({entry[0], git.folder / entry.substr(2)});
  return all;
}

/// Its functions return an error, or an empty string.
class RevisionCopier {
 public:
  explicit RevisionCopier(Trees& trees) : trees_(trees) {}

  std::string copy(const Git& git, const std::string& revision) {
    Git old = git;
    old.index = fmt::format("{}/index{}", git.scratch, ++repositories_);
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
    if (std::string wrong = list_new_files(old); !wrong.empty()) return wrong;
    return list_unwatched_files(git);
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
      if (mode == "160000")
        copy_submodule({old.folder / name, old.scratch, Repository::submodule}, object);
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

  /// Adds the files that the revision lacks, whether or not they were added to Git. Git lists another repository as a folder.
  std::string list_new_files(const Git& old) {
    const auto listed = old({"ls-files", "-t", "-z", "--others", "--exclude-standard"});
    if (!listed) return listed.error();
    for (const Tagged& entry : tagged_files(old, listed.value())) {
      trees_.changes.push_back({entry.file, entry.file});
      std::error_code failed;
      if (entry.file.has_filename()) continue;
      for (fs::recursive_directory_iterator at(entry.file, failed), end; !failed && at != end;
           at.increment(failed))
        trees_.changes.push_back({at->path(), at->path()});
    }
    return {};
  }

  /// `git diff` does not look at a file that is outside a sparse checkout (S), or assumed to be unchanged (a small letter).
  std::string list_unwatched_files(const Git& git) {
    const auto listed = git({"ls-files", "-v", "-z"});
    if (!listed) return listed.error();
    for (const auto& [tag, file] : tagged_files(git, listed.value())) {
      if (tag != 'S' && tag != 's' && tag != 'h') continue;
      if (std::error_code missing; tag == 'h' || fs::exists(file, missing))
        trees_.changes.push_back({file, file});
      else if (has_extension(file.string(), ".java"))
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
  // With GIT_DIR alone, the working tree is the folder that Git starts in.
  const bool is_named = std::getenv("GIT_DIR") != nullptr;
  const auto top =
      Git{is_named ? absolute_path(".") : folder, into}({"rev-parse", "--show-toplevel"});
  if (!top) return Failure{top.error()};
  Trees trees{last_line(top.value()), into + "/tree"};
  if (std::string wrong = RevisionCopier(trees).copy({trees.now, into}, revision); !wrong.empty())
    return Failure{std::move(wrong)};
  return trees;
}

}  // namespace heapsum::equiv
