// SPDX-License-Identifier: Apache-2.0
#include "input_copy.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "hashes.hpp"

namespace heapsum::cluster {

namespace {

constexpr std::size_t kPartOfFile = std::size_t{1} << 20U;

/// An empty file has one part, and one that cannot be read has none.
void each_part(const std::string& file, const auto& use) {
  std::ifstream in(file, std::ios::binary);
  std::error_code unknown;
  const std::uintmax_t size = std::filesystem::file_size(file, unknown);
  while (in) {
    std::string part(std::min<std::uintmax_t>(size, kPartOfFile - 1) + 1, '\0');
    in.read(part.data(), static_cast<std::streamsize>(part.size()));
    part.resize(static_cast<std::size_t>(in.gcount()));
    use(std::move(part));
  }
}

}  // namespace

std::string digest_of_files(const std::vector<std::string>& files) {
  std::vector<std::string> digests;
  for (const std::string& file : files) {
    std::string& digest =
        digests.emplace_back(digest_of(std::filesystem::path(file).filename().string()));
    each_part(file, [&](const std::string& part) { digest = digest_of(digest.append(part)); });
  }
  std::ranges::sort(digests);
  return digest_of(fmt::format("{}", fmt::join(digests, "")));
}

void broadcast_files(Post& post, const std::vector<std::string>& files) {
  for (const std::string& file : files)
    each_part(file, [&](std::string part) {
      post.broadcast(message::FilePart{file, std::move(part)});
    });
  post.broadcast(message::FilePart{});
}

std::string receive_files(Post& post, const std::string& root) {
  std::string trouble;
  for (;;) {
    const Message next = post.broadcast(message::FilePart{});
    const auto* part = std::get_if<message::FilePart>(&next);
    if (part == nullptr) post.reject(0, "is not part of a file");
    if (part->path.empty()) return trouble;
    const std::filesystem::path path(part->path);
    if (!path.is_absolute() || path != path.lexically_normal())
      post.reject(0, "names a file outside the input");
    if (root.empty() || !trouble.empty()) continue;
    const std::filesystem::path copy = root + part->path;
    std::error_code failed;
    std::filesystem::create_directories(copy.parent_path(), failed);
    std::ofstream out(copy, std::ios::binary | std::ios::app);
    if (!(out << part->bytes << std::flush))
      trouble = fmt::format("heapsum: error: cannot write to {}\n", copy.string());
  }
}

}  // namespace heapsum::cluster
