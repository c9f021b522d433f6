// SPDX-License-Identifier: Apache-2.0
// Lists the files below a folder, and the parts of it that cannot be read.
#include "layout.hpp"

#include <algorithm>
#include <deque>

#include <fmt/format.h>

#include <heapsum/base/read_files.hpp>
#include <heapsum/base/repository.hpp>
#include <heapsum/base/text_file.hpp>

namespace heapsum::programs {

namespace {

namespace fs = std::filesystem;

class FolderWalk {
 public:
  FolderWalk(const fs::path& folder, std::string_view extension)
      : top_(absolute_path(folder)), extension_(extension) {
    visit(folder);
    // Links come last, so that a file that has a path without them is listed by that path.
    for (; !links_.empty(); links_.pop_front())
      if (!is_inside(top_.lexically_relative(absolute_path(links_.front())))) visit(links_.front());
    std::ranges::sort(found_.files);
  }

  Listing take() && { return std::move(found_); }

 private:
  void visit(const fs::path& folder) {
    if (!seen_.insert(absolute_path(folder)).second) return;
    std::set<fs::directory_entry> entries;
    std::error_code failed;
    for (fs::directory_iterator at(folder, failed), end; !failed && at != end; at.increment(failed))
      entries.insert(*at);
    if (auto gap = failed || entries.empty() ? gap_at(folder) : std::nullopt)
      found_.gaps.push_back(*std::move(gap));
    for (const fs::directory_entry& entry : entries)
      if (!entry.path().filename().string().starts_with('.')) add(entry);
  }

  void add(const fs::directory_entry& entry) {
    const fs::path& path = entry.path();
    std::error_code broken;
    if (entry.is_directory(broken))
      return entry.is_symlink(broken) ? links_.push_back(path) : visit(path);
    const bool is_wanted = has_extension(path.string(), extension_);
    if (is_wanted && entry.is_regular_file(broken))
      note_read(found_.files.emplace_back(path.lexically_normal()));
    else if (auto gap = is_wanted || !path.has_extension() ? gap_at(path) : std::nullopt)
      found_.gaps.push_back(*std::move(gap));
  }

  fs::path top_;
  std::string_view extension_;
  std::set<fs::path> seen_{};
  std::deque<fs::path> links_{};
  Listing found_{};
};

bool is_submodule(const fs::path& folder) {
  const fs::path whole = absolute_path(folder);
  const auto repository = repository_around(whole);
  if (!repository) return false;
  const auto list = read_text_file(*repository / ".gitmodules", TextKind::brackets, "");
  const std::string line =
      fmt::format("path = {}\n", whole.lexically_relative(*repository).string());
  return list && (list.value() + "\n").contains(line);
}

}  // namespace

std::optional<Gap> gap_at(const fs::path& path) {
  const std::string name = path.lexically_normal();
  std::error_code failed;
  if (fs::is_directory(path, failed) && fs::is_empty(path, failed) && is_submodule(path))
    return Gap{
        path.stem(),
        fmt::format("the submodule {} is not checked out; run git submodule update --init", name),
        name};
  if (!failed) return {};
  return Gap{path.stem(), fmt::format("{} cannot be read: {}", name, failed.message()), name};
}

Listing listing_of(const fs::path& folder, std::string_view extension) {
  return FolderWalk(folder, extension).take();
}

std::vector<std::string> files_below(const fs::path& folder, std::string_view extension) {
  return listing_of(folder, extension).files;
}

}  // namespace heapsum::programs
