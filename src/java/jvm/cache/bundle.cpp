// SPDX-License-Identifier: Apache-2.0
#include "bundle.hpp"

#include <algorithm>
#include <fstream>
#include <utility>

#include <heapsum/base/files.hpp>

namespace heapsum::jvm {

namespace fs = std::filesystem;

std::optional<std::string> file_bytes(const fs::path& file, std::uintmax_t most) {
  std::error_code failed;
  const std::uintmax_t size = fs::file_size(file, failed);
  if (failed || size > most) return {};
  std::string bytes(size, '\0');
  std::ifstream in(file, std::ios::binary);
  if (!in.read(bytes.data(), static_cast<std::streamsize>(size))) return {};
  return bytes;
}

std::optional<Bundle> class_files_below(const fs::path& folder, std::uintmax_t most) {
  Bundle files;
  std::error_code failed;
  for (fs::recursive_directory_iterator at(folder, failed), end; !failed && at != end;
       at.increment(failed)) {
    if (at->path().extension() != ".class") continue;
    auto bytes = at->is_symlink(failed) ? std::nullopt : file_bytes(at->path(), most);
    if (!bytes) return {};
    most -= bytes->size();
    files.emplace(at->path().lexically_relative(folder).string(), std::move(*bytes));
  }
  if (failed) return {};
  return files;
}

void write_bundle(const Bundle& files, const fs::path& folder) {
  for (const auto& [name, bytes] : files) write_file(folder / name, bytes);
}

}  // namespace heapsum::jvm
