// SPDX-License-Identifier: Apache-2.0
// Files held in memory, on their way between a folder and the cache.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>

namespace heapsum::jvm {

/// Contents by relative path.
using Bundle = std::map<std::string, std::string>;

/// The bytes of a regular file. Fails for any other file, and for one of more than `most` bytes.
std::optional<std::string> file_bytes(const std::filesystem::path& file, std::uintmax_t most);

/// The class files below a folder. Fails if one cannot be read or is a link, or if they have more than `most` bytes.
std::optional<Bundle> class_files_below(const std::filesystem::path& folder, std::uintmax_t most);

/// Writes the files below a folder. Throws a WriteFailure.
void write_bundle(const Bundle& files, const std::filesystem::path& folder);

}  // namespace heapsum::jvm
