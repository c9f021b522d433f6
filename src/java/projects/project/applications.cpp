// SPDX-License-Identifier: Apache-2.0
#include "applications.hpp"

#include <set>

#include <fmt/format.h>

#include <heapsum/base/files.hpp>
#include <heapsum/classfile/archive.hpp>

namespace heapsum::programs {

namespace {

namespace fs = std::filesystem;

constexpr std::size_t kMostUnpacked = std::size_t{1} << 30U;  // bytes of one application

std::string unpack_application(const std::string& file, const fs::path& folder, Layout& into) {
  const auto archive = classfile::Archive::open(file);
  if (!archive) return render(archive.error());
  std::size_t left = kMostUnpacked;
  std::set<std::string> roots;
  for (const std::string& entry : archive.value().entries()) {
    if (!is_of_application(entry) || entry.ends_with('/')) continue;
    const bool is_on_path = entry.substr(entry.find('/')).starts_with("/classes/");
    const bool is_library = !is_on_path && entry.ends_with(".jar");
    if (!is_on_path && !is_library && !entry.ends_with(".class")) continue;
    if (fs::path(entry).lexically_normal() != entry)
      return fmt::format("{}: error: the entry {} is not a plain path\n", file, entry);
    const classfile::Search found = archive.value().read(entry, left);
    if (!found) return render(found.error());
    const auto& bytes = found.value().value().bytes;
    left -= bytes.size();
    write_file(folder / entry, std::string(bytes.begin(), bytes.end()));
    if (is_library)
      into.dependencies.push_back(folder / entry);
    else
      roots.insert(folder / *fs::path(entry).begin() / "classes");
  }
  const classfile::Search manifest = archive.value().read("META-INF/MANIFEST.MF", left);
  for (const std::string& root : roots) {
    // The class loader of replays takes the versions of packages from this file.
    if (manifest && manifest.value())
      write_file(root + "/.manifest",
                 std::string(manifest.value()->bytes.begin(), manifest.value()->bytes.end()));
    into.class_roots.push_back(root);
    add_class_folder(root, "", into);
  }
  return {};
}

}  // namespace

bool is_of_application(std::string_view entry) {
  return entry.starts_with("BOOT-INF/") || entry.starts_with("WEB-INF/");
}

std::string unpack_applications(const std::string& folder, Layout& into) {
  for (std::size_t n = 0; n < into.applications.size(); ++n)
    if (std::string wrong =
            unpack_application(into.applications[n], fmt::format("{}/{}", folder, n), into);
        !wrong.empty())
      return wrong;
  return {};
}

}  // namespace heapsum::programs
