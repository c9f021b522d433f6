// SPDX-License-Identifier: Apache-2.0
#include "files_in_use.hpp"

#include <filesystem>
#include <fstream>
#include <set>

#include <fmt/format.h>
#include <sys/stat.h>

namespace heapsum::cage {

std::optional<std::size_t> files_in_use(const std::string& folder, std::uint32_t thread) {
  std::size_t count = 0;
  std::error_code failed;
  for (std::filesystem::recursive_directory_iterator at(folder, failed), end; !failed && at != end;
       at.increment(failed))
    ++count;
  if (failed) return {};
  std::set<ino_t> deleted;
  for (std::filesystem::directory_iterator at(fmt::format("/proc/{}/fd", thread), failed), end;
       !failed && at != end; at.increment(failed)) {
    struct stat about {};
    if (stat(at->path().c_str(), &about) == 0 && about.st_nlink == 0) deleted.insert(about.st_ino);
  }
  std::ifstream maps(fmt::format("/proc/{}/maps", thread));
  if (failed || !maps) return {};
  for (std::string line; std::getline(maps, line);)
    if (line.ends_with(" (deleted)")) ++count;
  return count + deleted.size();
}

}  // namespace heapsum::cage
