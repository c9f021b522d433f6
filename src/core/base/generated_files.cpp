// SPDX-License-Identifier: Apache-2.0
#include <heapsum/base/generated_files.hpp>

#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <system_error>

#include <fmt/format.h>

#include <heapsum/base/backup.hpp>
#include <heapsum/base/files.hpp>

namespace heapsum {

namespace {

constexpr std::string_view kBeforeChecksum = " replaces this file unless it is edited. Checksum: ";

/// Returns the FNV-1a hash. Git may have put a carriage return at the end of each line, which is no edit.
std::string checksum_of(std::string_view text) {
  std::uint64_t hash = 0xcbf29ce484222325;
  for (const char c : text)
    if (c != '\r') hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001b3;
  return fmt::format("{:016x}", hash);
}

std::string_view origin_of(std::string_view text) {
  return text.substr(0, text.find_first_of(":\r\n"));
}

/// The line is near the top, because people add their tests at the end.
std::string with_checksum(const GeneratedFile& file) {
  return std::string(file.text).insert(
      file.text.find('\n') + 1,
      fmt::format("{} heapsum {}{}{}\n", file.text.substr(0, file.text.find(' ')), file.command,
                  kBeforeChecksum, checksum_of(file.text)));
}

enum class OldFile : std::uint8_t {
  replaceable,
  without_checksum,
  edited,
  of_other_class,
  foreign
};

OldFile old_file_at(const GeneratedFile& file) {
  if (std::error_code missing; !std::filesystem::is_regular_file(file.path, missing))
    return OldFile::replaceable;
  const auto read = read_file(file.path);
  if (!read) return OldFile::foreign;
  const std::string& old = read.value();
  const std::string content = without_checksum(old);
  const bool has_checksum = content != old;
  if (has_checksum && !old.contains(std::string(kBeforeChecksum) + checksum_of(content)))
    return OldFile::edited;
  if (content == file.text) return OldFile::replaceable;
  const std::string mark = "Made by heapsum " + file.command;
  if (!old.contains(mark)) return OldFile::foreign;
  if (!has_checksum) return OldFile::without_checksum;
  return origin_of(content) == origin_of(file.text) ? OldFile::replaceable
                                                    : OldFile::of_other_class;
}

}  // namespace

void keep_beside(const std::string& file, const std::string& why) {
  namespace fs = std::filesystem;
  std::string kept = file + ".old";
  std::error_code failed;
  for (int n = 2; fs::exists(fs::symlink_status(kept, failed)); ++n)
    kept = fmt::format("{}.old{}", file, n);
  if (!fs::copy_file(file, kept, failed)) throw WriteFailure(kept, failed.message());
  fmt::print(stderr, "heapsum: warning: {} {}; it is kept as {}\n", file, why, kept);
}

std::string refusal_to_replace(const GeneratedFile& file) {
  std::string why;
  switch (old_file_at(file)) {
    case OldFile::replaceable:
    case OldFile::without_checksum: return {};
    case OldFile::edited: why = "it was edited"; break;
    case OldFile::of_other_class: why = "it has the tests of another class"; break;
    case OldFile::foreign: why = file.command + " did not generate it";
  }
  return fmt::format(
      "heapsum: error: {} is not overwritten: {}\n"
      "  hint: move it, or choose another folder with -o DIR\n",
      file.path, why);
}

void write_generated(const GeneratedFile& file) {
  if (old_file_at(file) == OldFile::without_checksum)
    keep_beside(file.path, "has no checksum and may have been edited");
  write_file(file.path, with_checksum(file));
}

/// Version 0.4 of `scan` put the line at the end.
std::string without_checksum(std::string_view text) {
  const std::size_t at = text.find(kBeforeChecksum);
  if (at == std::string_view::npos) return std::string(text);
  const std::size_t begin = text.rfind('\n', at) + 1,
                    end = std::min(text.find('\n', at), text.size() - 1) + 1;
  return std::string(text).erase(begin, end - begin);
}

}  // namespace heapsum
