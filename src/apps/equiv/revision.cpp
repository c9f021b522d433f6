// SPDX-License-Identifier: Apache-2.0
#include "revision.hpp"

#include <cstdlib>
#include <filesystem>
#include <limits>
#include <vector>

#include <fmt/format.h>

#include <heapsum/cage/run.hpp>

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

}  // namespace

Result<std::shared_ptr<const Checkout>, std::string> checked_out(const std::string& revision,
                                                                 const std::string& path) {
  std::error_code failed;
  const fs::path whole = fs::canonical(path, failed);
  if (failed) return Failure{fmt::format("{}: error: there is no such file or folder\n", path)};
  auto scratch = cage::Scratch::make();
  if (!scratch) return Failure{fmt::format("heapsum: error: {}\n", scratch.error())};
  auto checkout = std::make_shared<Checkout>(Checkout{std::move(scratch).value()});
  const std::string& into = checkout->scratch.path();
  const bool is_folder = fs::is_directory(whole, failed);
  const auto top =
      git(is_folder ? whole : whole.parent_path(), into, {"rev-parse", "--show-toplevel"});
  if (!top) return Failure{top.error()};
  if (const auto read = git(top.value(), into, {"read-tree", "--", revision}); !read)
    return Failure{read.error()};
  // A source file needs the others of its tree.
  const auto copied = git(is_folder ? whole : fs::path(top.value()), into,
                          {"checkout-index", "--all", "--prefix=" + into + "/tree/"});
  if (!copied) return Failure{copied.error()};
  checkout->path =
      (fs::path(into) / "tree" / whole.lexically_relative(top.value())).lexically_normal();
  if (!fs::exists(checkout->path, failed))
    return Failure{fmt::format("{}: error: the revision {} does not have it\n", path, revision)};
  return std::shared_ptr<const Checkout>(std::move(checkout));
}

}  // namespace heapsum::equiv
