// SPDX-License-Identifier: Apache-2.0
#include <heapsum/base/replacing.hpp>

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>

#include <fmt/format.h>

#include <heapsum/base/read_files.hpp>
#include <heapsum/base/text_file.hpp>

#include "staged_file.hpp"

namespace heapsum {

namespace {

constexpr std::uintmax_t kMostBytesRecognized = std::uintmax_t{64} << 20;
constexpr std::array kExtensionsOfCode{".javalite", ".rkt",   ".java", ".jml", ".kt",  ".scala",
                                       ".groovy",   ".class", ".jar",  ".war", ".jmod"};

bool is_named_as_code(const std::string& file) {
  return std::ranges::any_of(kExtensionsOfCode,
                             [&](const char* extension) { return has_extension(file, extension); });
}

/// Unlike read_file, it does not make the file an input of the run.
std::string first_bytes_of(const std::filesystem::path& file, std::uintmax_t size) {
  std::string bytes(std::min(size, kMostBytesRecognized), '\0');
  std::ifstream in(file, std::ios::binary);
  bytes.resize(static_cast<std::size_t>(in.read(bytes.data(), std::ssize(bytes)).gcount()));
  return bytes;
}

}  // namespace

std::string obstacle_to_replacing(const std::string& file, const OutputKind& kind) {
  if (was_read(file)) return std::string(kIsInput);
  const std::optional<std::filesystem::path> target = behind_links(file);
  std::error_code is_no_regular_file;
  const std::uintmax_t size = target ? std::filesystem::file_size(*target, is_no_regular_file) : 0;
  if (!target || is_no_regular_file || size == 0) return {};
  const bool is_code = is_named_as_code(file) || is_named_as_code(*target);
  if (!is_code && kind.replaces == OutputKind::Replaces::all_but_code) return {};
  if (kind.is_earlier_output && kind.is_earlier_output(first_bytes_of(*target, size))) return {};
  return fmt::format(
      "{} replaces no {}\n  hint: give the option a name of its own, or remove the file", kind.name,
      is_code ? "source or class of yours" : "file of another kind");
}

}  // namespace heapsum
