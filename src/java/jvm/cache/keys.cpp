// SPDX-License-Identifier: Apache-2.0
#include "keys.hpp"

#include <algorithm>
#include <cctype>
#include <chrono>
#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <vector>

#include <fmt/format.h>
#include <zip.h>

#include <heapsum/classfile/archive.hpp>
#include <heapsum/classfile/class_path.hpp>
#include <heapsum/jvm/java.hpp>

#include "bundle.hpp"
#include "digest.hpp"

namespace heapsum::jvm {

namespace fs = std::filesystem;

namespace {

/// Changes with the format of entries, and with the options that compile() adds.
constexpr std::string_view kCacheFormat = "heapsum 2";
// Beyond these limits, hashing costs a good part of what javac does.
constexpr std::size_t kMostNames = 20'000;
constexpr std::uintmax_t kMostHashed = std::uintmax_t{128} << 20;

bool can_be_package(const std::string& name) {
  return std::ranges::all_of(name, [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '_' || c == '$' || c >= 0x80;
  });
}

bool is_source_or_class(std::string_view name) {
  return name.ends_with(".java") || name.ends_with(".class");
}

/// Feeds a digest with the files that javac can read. Each function returns false where there can be no key.
class InputHasher {
 public:
  explicit InputHasher(Digest& digest) : digest_(digest) {}

  bool add_file(const fs::path& file, std::string_view name) {
    const auto bytes = file_bytes(file, bytes_left_);
    if (!bytes) return false;
    bytes_left_ -= bytes->size();
    digest_.add(name).add(*bytes);
    return true;
  }

  bool add_part(const fs::path& part) {
    std::error_code missing;
    const fs::path whole = fs::canonical(part, missing);
    digest_.add(missing ? "no part" : "part");
    if (missing || !parts_.insert(whole).second) return true;
    return fs::is_directory(whole, missing) ? add_package(whole, "") : add_jar(part);
  }

  /// Of a source and a class file of the same name, javac takes the newer one.
  void add_ages() {
    for (const auto& [name, source] : found_) {
      if (!name.ends_with(".java")) continue;
      const auto compiled = found_.find(fs::path(name).replace_extension(".class").string());
      if (compiled == found_.end()) continue;
      digest_.add(name);
      for (const Age& a : source)
        for (const Age& b : compiled->second)
          digest_.add(a && b ? fmt::format("{}", *a > *b)
                             : fmt::format("{} {}", a.value_or(0), b.value_or(0)));
    }
  }

 private:
  /// Milliseconds, as javac compares them. A member of a jar has none: its time is among the bytes of the jar.
  using Age = std::optional<std::int64_t>;

  bool add_package(const fs::path& folder, const std::string& prefix) {
    std::vector<fs::directory_entry> entries;
    std::error_code failed;
    for (fs::directory_iterator at(folder, failed), end; !failed && at != end;
         at.increment(failed)) {
      if (++names_ > kMostNames) return false;
      const std::string name = at->path().filename().string();
      std::error_code broken;
      if (at->is_directory(broken) ? can_be_package(name) : is_source_or_class(name))
        entries.push_back(*at);
    }
    if (failed) digest_.add("unreadable").add(prefix);
    std::ranges::sort(entries);
    return std::ranges::all_of(entries, [&](const fs::directory_entry& entry) {
      const std::string name = prefix + entry.path().filename().string();
      if (entry.is_directory(failed)) return add_package(entry.path(), name + "/");
      const auto written = entry.last_write_time(failed).time_since_epoch();
      found_[name].emplace_back(std::chrono::floor<std::chrono::milliseconds>(written).count());
      return add_file(entry.path(), name);
    });
  }

  bool add_jar(const fs::path& file) {
    if (!add_file(file, file.extension().string())) return false;
    const std::unique_ptr<zip_t, decltype(&zip_discard)> jar(
        zip_open(file.c_str(), ZIP_RDONLY, nullptr), &zip_discard);
    if (!jar) return false;
    for (zip_int64_t i = zip_get_num_entries(jar.get(), 0); i > 0; --i) {
      const char* name = zip_get_name(jar.get(), static_cast<zip_uint64_t>(i - 1), 0);
      if (name != nullptr && is_source_or_class(name)) found_[name].emplace_back();
    }
    const auto archive = classfile::Archive::open(file.string());
    return archive &&
           std::ranges::all_of(archive.value().class_path(), [&](const std::string& url) {
             const bool is_plain_path = url.find_first_of(":%?#") == std::string::npos;
             return is_plain_path && add_part(file.parent_path() / url);
           });
  }

  Digest& digest_;
  std::set<fs::path> parts_{};
  std::map<std::string, std::vector<Age>> found_{};  // by "p/C.java" or "p/C.class"
  std::size_t names_ = 0;
  std::uintmax_t bytes_left_ = kMostHashed;
};

/// "java.base=#0" for "java.base=FIRST-PART".
std::string without_folder(const std::string& option, const std::vector<std::string>& parts) {
  const std::size_t value = option.find('=') + 1;
  const auto part = std::ranges::find(parts, option.substr(value));
  if (part == parts.end()) return option;
  return fmt::format("{}#{}", option.substr(0, value), part - parts.begin());
}

}  // namespace

std::string jdk_key(const std::string& home, std::string_view subject) {
  std::error_code missing;
  const fs::path whole = fs::canonical(home, missing);
  if (missing || !fs::exists(whole / "lib/modules", missing)) return {};
  Digest digest;
  digest.add(kCacheFormat).add(subject).add(whole.string());
  for (const char* name : {"release", "bin/java", "bin/javac", "lib/modules", "lib/ct.sym",
                           "lib/server/libjvm.so", "lib/server/classes.jsa"})
    digest.add(fmt::format("{} {}", fs::file_size(whole / name, missing),
                           fs::last_write_time(whole / name, missing).time_since_epoch().count()));
  return digest.finish();
}

std::string compilation_key(const Compilation& what) {
  const std::string jdk = jdk_key(what.home, "compilation");
  if (jdk.empty()) return {};
  const std::vector<std::string> parts = parts_of(what.class_path);
  Digest digest;
  digest.add(jdk).add(fmt::format("{} {} {} {}", static_cast<int>(what.walls),
                                  static_cast<int>(what.notes), what.options.size(),
                                  what.sources.size()));
  for (const std::string& option : what.options) digest.add(without_folder(option, parts));
  InputHasher inputs(digest);
  for (const fs::path source : what.sources)
    if (!inputs.add_file(source, source.filename().string())) return {};
  for (const std::string& part : parts) {
    digest.add(part.ends_with(classfile::kRuntimePatch) ? "patch" : "");
    if (!inputs.add_part(part)) return {};
  }
  inputs.add_ages();
  return digest.finish();
}

}  // namespace heapsum::jvm
