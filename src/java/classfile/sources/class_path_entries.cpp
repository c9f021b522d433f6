// SPDX-License-Identifier: Apache-2.0
#include <heapsum/classfile/class_path_entries.hpp>

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include <heapsum/base/split.hpp>
#include <heapsum/classfile/archive.hpp>

namespace heapsum::classfile {

namespace {

namespace fs = std::filesystem;

/// A file that is really called * is not a wildcard.
bool is_wildcard(const std::string& name) {
  std::error_code missing;
  return (name == "*" || name.ends_with("/*")) && !fs::exists(name, missing);
}

std::vector<std::string> jars_matching(const std::string& wildcard) {
  const std::string folder = wildcard.substr(0, wildcard.size() - 1);
  std::vector<std::string> jars;
  std::error_code failed;
  for (fs::directory_iterator at(folder + ".", failed), end; !failed && at != end;
       at.increment(failed)) {
    const std::string name = at->path().filename().string();
    std::error_code broken;
    const bool is_jar = name.ends_with(".jar") || name.ends_with(".JAR");
    if (is_jar && !name.contains(':') && at->exists(broken)) jars.push_back(folder + name);
  }
  std::ranges::sort(jars);
  return jars;
}

/// Returns the path in a relative or file: URL, or nothing if the URL is malformed or has another scheme.
std::optional<std::string> path_of_url(std::string_view url) {
  constexpr std::string_view kScheme = "file:";
  constexpr int kHexadecimal = 16;
  if (url.starts_with(kScheme)) url.remove_prefix(kScheme.size());
  if (url.find(':') < url.find('/')) return {};
  std::string path;
  for (; !url.empty(); url.remove_prefix(1)) {
    if (url[0] != '%') {
      path += url[0];
      continue;
    }
    const std::string_view digits = url.substr(1, 2);
    unsigned byte = 0;
    const char* end = digits.data() + digits.size();
    if (digits.size() < 2 || std::from_chars(digits.data(), end, byte, kHexadecimal).ptr != end ||
        byte == 0)
      return {};
    path += static_cast<char>(byte);
    url.remove_prefix(2);
  }
  return path;
}

class EntryList {
 public:
  explicit EntryList(ManifestFolders folders) : folders_(folders) {}

  void add(const std::string& name) {
    std::vector<std::string> pending{name};
    while (!pending.empty()) {
      const std::string next = std::move(pending.back());
      pending.pop_back();
      std::error_code missing;
      const fs::path whole = fs::canonical(next, missing);
      if (!missing && !seen_.insert(whole).second) continue;
      entries_.push_back(next);
      if (!fs::is_regular_file(whole, missing)) continue;
      const std::vector<std::string> linked = linked_from(whole);
      pending.insert(pending.end(), linked.rbegin(), linked.rend());
    }
  }

  std::vector<std::string> take() { return std::move(entries_); }

 private:
  [[nodiscard]] std::vector<std::string> linked_from(const fs::path& jar) const {
    std::vector<std::string> linked;
    const auto archive = Archive::open(jar.string());
    if (!archive) return linked;
    for (const std::string& url : archive.value().class_path()) {
      const auto path = path_of_url(url);
      if (!path) continue;
      const fs::path named = (jar.parent_path() / *path).lexically_normal();
      std::error_code missing;
      const fs::path whole = fs::canonical(named, missing);
      if (missing || whole.string().contains(':')) continue;
      // Java takes a URL for a folder only if it ends in a slash, as `.` and `..` do once they are resolved.
      const bool is_usable = named.has_filename() ? is_archive(whole) : is_admitted(whole, jar);
      if (is_usable) linked.push_back(whole.string());
    }
    return linked;
  }

  static bool is_archive(const fs::path& file) {
    std::error_code missing;
    return fs::is_regular_file(file, missing) && Archive::open(file.string());
  }

  [[nodiscard]] bool is_admitted(const fs::path& folder, const fs::path& jar) const {
    std::error_code missing;
    if (!fs::is_directory(folder, missing)) return false;
    return folders_ == ManifestFolders::all ||
           *folder.lexically_relative(jar.parent_path()).begin() != "..";
  }

  ManifestFolders folders_;
  std::vector<std::string> entries_;
  std::set<fs::path> seen_;
};

}  // namespace

std::vector<std::string> class_path_entries(const std::string& path, ManifestFolders folders) {
  EntryList list(folders);
  for (const std::string& name : split_at(path, ":")) {
    if (is_wildcard(name))
      for (const std::string& jar : jars_matching(name)) list.add(jar);
    else
      list.add(name.empty() ? "." : name);
  }
  return list.take();
}

}  // namespace heapsum::classfile
