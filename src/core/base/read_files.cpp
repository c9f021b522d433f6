// SPDX-License-Identifier: Apache-2.0
#include <heapsum/base/read_files.hpp>

#include <map>
#include <mutex>
#include <optional>
#include <utility>

#include <sys/stat.h>

namespace heapsum {

namespace {

using Inode = std::pair<dev_t, ino_t>;

std::optional<Inode> inode_of(const std::string& file) {
  struct stat status {};
  if (stat(file.c_str(), &status) != 0 || !S_ISREG(status.st_mode)) return {};
  return Inode{status.st_dev, status.st_ino};
}

struct ReadFiles {
  std::mutex mutex;
  std::map<Inode, std::string> names;
};

ReadFiles& read_files() {
  static ReadFiles all;
  return all;
}

}  // namespace

void note_read(const std::string& file) {
  const auto inode = inode_of(file);
  const std::lock_guard lock(read_files().mutex);
  if (inode) read_files().names[*inode] = file;
}

bool was_read(const std::string& file) {
  const auto inode = inode_of(file);
  if (!inode) return false;
  const std::lock_guard lock(read_files().mutex);
  const auto at = read_files().names.find(*inode);
  // A new file may have got the inode of a temporary one that is gone.
  return at != read_files().names.end() && inode_of(at->second) == inode;
}

void allow_update(const std::string& file) {
  const auto inode = inode_of(file);
  const std::lock_guard lock(read_files().mutex);
  if (inode) read_files().names.erase(*inode);
}

}  // namespace heapsum
