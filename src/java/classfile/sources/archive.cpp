// SPDX-License-Identifier: Apache-2.0
// Archives by libzip (docs/decisions/0005-archives-by-libzip.md).
#include <heapsum/classfile/archive.hpp>

#include <algorithm>
#include <array>
#include <optional>
#include <sstream>
#include <unordered_map>
#include <utility>

#include <strings.h>
#include <zip.h>

#include <fmt/format.h>

#include "mapped_file.hpp"

namespace heapsum::classfile {

namespace {

constexpr std::array<std::uint8_t, 4> kJmodMagic{'J', 'M', 1, 0};
constexpr std::string_view kSuffix = ".class";

struct Discard {
  void operator()(zip_t* archive) const { zip_discard(archive); }
  void operator()(zip_file_t* entry) const { zip_fclose(entry); }
};
using Zip = std::unique_ptr<zip_t, Discard>;
using Entry = std::unique_ptr<zip_file_t, Discard>;

bool is_jmod(Bytes bytes) {
  return bytes.size() >= kJmodMagic.size() &&
         std::equal(kJmodMagic.begin(), kJmodMagic.end(), bytes.begin());
}

/// Null where the bytes are no archive; `error` then says why. To libzip no bytes are an empty one.
Zip open_zip(Bytes bytes, zip_error_t& error) {
  if (bytes.empty()) {
    zip_error_set(&error, ZIP_ER_NOZIP, 0);
    return nullptr;
  }
  zip_source_t* source = zip_source_buffer_create(bytes.data(), bytes.size(), 0, &error);
  if (source == nullptr) return nullptr;
  Zip archive(zip_open_from_source(source, ZIP_RDONLY, &error));
  if (!archive) zip_source_free(source);
  return archive;
}

/// All bytes of an entry, which libzip checks against the checksum; empty where it is damaged.
std::optional<std::vector<std::uint8_t>> unpack(zip_t* archive, zip_uint64_t index,
                                                std::size_t size) {
  const Entry entry(zip_fopen_index(archive, index, 0));
  if (!entry) return std::nullopt;
  std::vector<std::uint8_t> bytes(size + 1);  // one more, to see the end
  std::size_t read = 0;
  while (read < bytes.size()) {
    const zip_int64_t n = zip_fread(entry.get(), bytes.data() + read, bytes.size() - read);
    if (n < 0) return std::nullopt;
    if (n == 0) break;
    read += static_cast<std::size_t>(n);
  }
  if (read != size) return std::nullopt;
  bytes.resize(size);
  return bytes;
}

/// Returns the number of bytes before the archive. The record at its end has the size of the directory and its offset from the
/// archive's start [PKWARE's APPNOTE.TXT, 4.3.16].
std::size_t prefix_size(Bytes bytes) {
  constexpr std::array<std::uint8_t, 4> kEndMagic{'P', 'K', 5, 6};
  constexpr std::size_t kEndSize = 22, kLongestComment = 0xFFFF, kSizeAt = 12, kOffsetAt = 16;
  if (bytes.size() < kEndSize) return 0;
  const std::size_t last = bytes.size() - kEndSize;
  const auto number = [&](std::size_t at) {
    std::size_t value = 0;
    for (std::size_t i = 4; i-- > 0;) value = (value << 8U) | bytes[at + i];
    return value;
  };
  for (std::size_t comment = 0; comment <= std::min(last, kLongestComment); ++comment) {
    const std::size_t end = last - comment;
    if (!std::ranges::equal(bytes.subspan(end, kEndMagic.size()), kEndMagic)) continue;
    const std::size_t archive = number(end + kSizeAt) + number(end + kOffsetAt);
    if (archive <= end) return end - archive;
  }
  return 0;
}

/// Returns the index of each name, which points into the archive. Of several entries with one name, Java takes the last.
std::unordered_map<std::string_view, zip_uint64_t> index_of_names(zip_t* archive) {
  std::unordered_map<std::string_view, zip_uint64_t> all;
  for (zip_uint64_t i = 0; std::cmp_less(i, zip_get_num_entries(archive, 0)); ++i)
    if (const char* raw = zip_get_name(archive, i, ZIP_FL_ENC_RAW)) all.insert_or_assign(raw, i);
  return all;
}

std::optional<zip_uint64_t> last_manifest(zip_t* archive) {
  for (zip_int64_t i = zip_get_num_entries(archive, 0); i-- > 0;)
    if (const char* raw = zip_get_name(archive, static_cast<zip_uint64_t>(i), ZIP_FL_ENC_RAW);
        raw != nullptr && strcasecmp(raw, "META-INF/MANIFEST.MF") == 0)
      return i;
  return {};
}

/// Returns the lines of the manifest's main section, with continuation lines joined.
std::vector<std::string> main_attributes(zip_t* archive) {
  std::vector<std::string> lines;
  zip_stat_t status{};
  const auto manifest = last_manifest(archive);
  if (!manifest || zip_stat_index(archive, *manifest, 0, &status) != 0 ||
      status.size > kLargestClass)
    return lines;
  const auto bytes = unpack(archive, status.index, static_cast<std::size_t>(status.size));
  if (!bytes) return lines;
  const std::string text(bytes->begin(), bytes->end());
  // Java ignores a last line without a line break.
  for (std::size_t from = 0, to = text.find_first_of("\r\n"); to != std::string::npos && to > from;
       to = text.find_first_of("\r\n", from)) {
    if (text[from] == ' ' && !lines.empty())
      lines.back().append(text, from + 1, to - from - 1);
    else
      lines.push_back(text.substr(from, to - from));
    from = to + (text.compare(to, 2, "\r\n") == 0 ? 2 : 1);
  }
  return lines;
}

/// Names have any letter case, and the last attribute of a name counts.
std::string main_attribute(zip_t* archive, const std::string& name) {
  const std::string start = name + ": ";
  std::string value;
  for (const std::string& line : main_attributes(archive))
    if (strncasecmp(line.c_str(), start.c_str(), start.size()) == 0)
      value = line.substr(start.size());
  return value;
}

bool is_multi_release(zip_t* archive) {
  return strcasecmp(main_attribute(archive, "Multi-Release").c_str(), "true") == 0;
}

/// The folders in which a class is looked for, in order.
std::vector<std::string> class_folders(zip_t* archive, unsigned release) {
  constexpr unsigned kFirstVersion = 8;
  std::vector<std::string> folders;
  if (release > kFirstVersion && is_multi_release(archive))
    for (unsigned version = release; version >= kFirstVersion; --version)
      folders.push_back(fmt::format("META-INF/versions/{}/", version));
  folders.emplace_back();
  return folders;
}

}  // namespace

struct Archive::Content {
  std::string file;
  MappedFile mapped;
  std::vector<std::string> folders;  // of classes; the last has their base versions
  Zip zip;
  std::unordered_map<std::string_view, zip_uint64_t> index = index_of_names(zip.get());

  Failure<Complaint> complaint(const std::string& entry, std::string message) const {
    return Failure{Complaint{place(entry), std::nullopt, std::move(message)}};
  }
  std::string place(const std::string& entry) const { return fmt::format("{}!/{}", file, entry); }
};

Result<Archive, Complaint> Archive::open(const std::string& file, unsigned release) {
  auto mapped = MappedFile::open(file);
  if (!mapped) return Failure{mapped.error()};
  const Bytes all = mapped.value().bytes();
  const bool jmod = is_jmod(all);
  zip_error_t error;
  zip_error_init(&error);
  Zip zip = open_zip(jmod ? all.subspan(kJmodMagic.size()) : all, error);
  if (const std::size_t prefix = zip ? 0 : prefix_size(all); prefix > 0)
    zip = open_zip(all.subspan(prefix), error);
  const std::string why = zip ? "" : zip_error_strerror(&error);
  zip_error_fini(&error);
  if (!zip)
    return Failure{Complaint{file, std::nullopt, fmt::format("expected an archive: {}", why)}};
  auto folders = jmod ? std::vector<std::string>{"classes/"} : class_folders(zip.get(), release);
  return Archive(std::make_shared<const Content>(
      Content{file, std::move(mapped).value(), std::move(folders), std::move(zip)}));
}

Search Archive::find(std::string_view class_name) const {
  for (const std::string& folder : content_->folders)
    if (Search found = read(fmt::format("{}{}{}", folder, class_name, kSuffix), kLargestClass);
        !found || found.value())
      return found;
  return std::optional<FoundClass>();
}

Search Archive::read(const std::string& entry, std::size_t most) const {
  const Content& c = *content_;
  const auto found = c.index.find(entry);
  if (found == c.index.end()) return std::optional<FoundClass>();
  zip_stat_t status{};
  const zip_uint64_t at = found->second;
  if (zip_stat_index(c.zip.get(), at, 0, &status) != 0 || (status.valid & ZIP_STAT_SIZE) == 0)
    return c.complaint(entry, "expected an entry that says its size");
  if (status.size > most)
    return c.complaint(
        entry, fmt::format("expected at most {} bytes, found a claim of {}", most, status.size));
  auto bytes = unpack(c.zip.get(), at, static_cast<std::size_t>(status.size));
  if (!bytes) return c.complaint(entry, "expected an entry that can be unpacked, found damage");
  return std::optional(FoundClass{c.place(entry), std::move(*bytes)});
}

std::vector<std::string> Archive::class_path() const {
  std::istringstream in(main_attribute(content_->zip.get(), "Class-Path"));
  std::vector<std::string> urls;
  for (std::string url; in >> url;) urls.push_back(url);
  return urls;
}

std::vector<std::string> Archive::entries() const {
  std::vector<std::string> names;
  const zip_int64_t count = zip_get_num_entries(content_->zip.get(), 0);
  for (zip_int64_t i = 0; i < count; ++i) {
    const char* raw =
        zip_get_name(content_->zip.get(), static_cast<zip_uint64_t>(i), ZIP_FL_ENC_RAW);
    if (raw != nullptr && std::cmp_equal(content_->index.at(raw), i)) names.emplace_back(raw);
  }
  return names;
}

std::vector<std::string> Archive::classes() const {
  std::vector<std::string> names;
  for (std::string_view name : entries()) {
    if (!name.starts_with(content_->folders.back()) || !name.ends_with(kSuffix)) continue;
    name.remove_prefix(content_->folders.back().size());
    name.remove_suffix(kSuffix.size());
    names.emplace_back(name);
  }
  return names;
}

}  // namespace heapsum::classfile
