// SPDX-License-Identifier: Apache-2.0
// A function of this file that returns false leaves the reason in errno.
#include "staged_file.hpp"

#include <cerrno>
#include <optional>

#include <fcntl.h>
#include <linux/limits.h>
#include <linux/magic.h>
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <fmt/format.h>

namespace heapsum {

namespace {

namespace fs = std::filesystem;

constexpr std::size_t kStageBuffer = std::size_t{1} << 16U;
constexpr mode_t kNewFileMode = 0666;
constexpr const char* kDescriptors = "/proc/self/fd";

fs::path folder_around(const fs::path& file) {
  return file.has_parent_path() ? file.parent_path() : ".";
}

/// Calls `create` with hidden names beside the file until one is free. Returns that name, or an empty one after a failure.
std::string create_beside(const fs::path& file, const auto& create) {
  for (int n = 0;; ++n) {
    std::string name = folder_around(file) / fmt::format(".heapsum-{}-{}", getpid(), n);
    if (create(name.c_str())) return name;
    if (errno != EEXIST) return {};
  }
}

bool write_fully(int descriptor, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t count = write(descriptor, bytes.data(), bytes.size());
    if (count < 0 && errno != EINTR) return false;
    if (count > 0) bytes.remove_prefix(static_cast<std::size_t>(count));
  }
  return true;
}

/// The name cannot be replaced: its folder is read-only or sticky, or it is a mount point.
bool is_fixed_name(int error) {
  return error == EACCES || error == EPERM || error == EROFS || error == EBUSY;
}

/// Gives a private file the owner, group, access control list and mode of the old one, as far as nobody gains a right by it.
/// Only root may keep another owner, and some file systems have no modes.
void copy_rights(const fs::path& from, const struct stat& old, int to) {
  constexpr const char* kAcl = "system.posix_acl_access";
  const bool has_group =
      fchown(to, old.st_uid, old.st_gid) == 0 || fchown(to, geteuid(), old.st_gid) == 0;
  fremovexattr(to, kAcl);  // inherited from the folder
  std::vector<char> acl(XATTR_SIZE_MAX);
  if (const ssize_t size = getxattr(from.c_str(), kAcl, acl.data(), acl.size()); size > 0) {
    if (has_group) fsetxattr(to, kAcl, acl.data(), static_cast<std::size_t>(size), 0);
    return;
  }
  const mode_t common = old.st_mode & (old.st_mode >> 3U) & S_IRWXO;
  fchmod(to,
         has_group ? old.st_mode & ACCESSPERMS : (old.st_mode & S_IRWXU) | (common << 3U) | common);
}

}  // namespace

std::optional<fs::path> behind_links(fs::path file) {
  constexpr int kMostLinks = 40;
  for (int n = 0; n <= kMostLinks; ++n) {
    std::error_code no_link;
    const fs::path next = fs::read_symlink(file, no_link);
    if (no_link) return file;
    struct statfs system {};
    if (statfs(folder_around(file).c_str(), &system) == 0 && system.f_type == PROC_SUPER_MAGIC)
      return {};
    file = file.parent_path() / next;
  }
  return {};
}

StagedFile::StagedFile(const std::string& name) : target_(name), buffer_(kStageBuffer) {
  setp(buffer_.data(), buffer_.data() + buffer_.size());
  if (!open_stage()) error_ = errno;
}

StagedFile::~StagedFile() {
  if (descriptor_ >= 0) close(descriptor_);
  if (!temporary_.empty()) unlink(temporary_.c_str());
}

bool StagedFile::open_stage() {
  struct stat old {};
  const bool exists = stat(target_.c_str(), &old) == 0;
  if (!exists && errno != ENOENT) return false;
  const std::optional<fs::path> file = behind_links(target_);
  if (!file || (exists && !S_ISREG(old.st_mode))) {
    descriptor_ = open(target_.c_str(), O_WRONLY | O_APPEND | O_CLOEXEC);
    return descriptor_ >= 0;
  }
  target_ = *file;
  if (!exists) return open_beside();
  if (access(target_.c_str(), W_OK) != 0) return false;
  replaces_ = true;
  if (open_beside()) {
    copy_rights(target_, old, descriptor_);
    return true;
  }
  if (!is_fixed_name(errno)) return false;
  staging_ = Staging::memory;
  descriptor_ = memfd_create("heapsum", MFD_CLOEXEC);
  return descriptor_ >= 0;
}

bool StagedFile::open_beside() {
  staging_ = Staging::beside;
  const mode_t mode = replaces_ ? S_IRUSR | S_IWUSR : kNewFileMode;
  if (access(kDescriptors, X_OK) == 0)
    descriptor_ = open(folder_around(target_).c_str(), O_TMPFILE | O_RDWR | O_CLOEXEC, mode);
  if (descriptor_ < 0)
    temporary_ = create_beside(target_, [&](const char* name) {
      descriptor_ = open(name, O_CREAT | O_EXCL | O_RDWR | O_CLOEXEC, mode);
      return descriptor_ >= 0;
    });
  return descriptor_ >= 0;
}

StagedFile::int_type StagedFile::overflow(int_type next) {
  if (sync() != 0) return traits_type::eof();
  if (next != traits_type::eof()) sputc(traits_type::to_char_type(next));
  return traits_type::not_eof(next);
}

int StagedFile::sync() {
  if (error_ == 0 && !write_fully(descriptor_, {pbase(), pptr()})) error_ = errno;
  setp(pbase(), epptr());
  return error_ == 0 ? 0 : -1;
}

bool StagedFile::commit() {
  if (sync() != 0) return false;
  if (staging_ == Staging::none) return true;
  if (!(staging_ == Staging::beside ? rename_to_target() : copy_to_target())) error_ = errno;
  return error_ == 0;
}

bool StagedFile::rename_to_target() {
  // Otherwise a crash of the system may leave neither the old content nor the new.
  if (replaces_ && fsync(descriptor_) != 0 && errno != EINVAL) return false;
  // A network file system reports a failed write when a descriptor is closed.
  if (const int copy = fcntl(descriptor_, F_DUPFD_CLOEXEC, 0); copy < 0 || close(copy) != 0)
    return false;
  if (temporary_.empty())
    temporary_ = create_beside(target_, [this](const char* name) {
      const std::string unnamed = fmt::format("{}/{}", kDescriptors, descriptor_);
      return linkat(AT_FDCWD, unnamed.c_str(), AT_FDCWD, name, AT_SYMLINK_FOLLOW) == 0;
    });
  if (temporary_.empty()) return false;
  if (rename(temporary_.c_str(), target_.c_str()) != 0)
    return is_fixed_name(errno) && copy_to_target();
  temporary_.clear();
  return true;
}

/// Reserves the space first, so that a full disk leaves the old content.
bool StagedFile::copy_to_target() const {
  const int to = open(target_.c_str(), O_WRONLY | O_CLOEXEC);
  if (to < 0) return false;
  const off_t size = lseek(descriptor_, 0, SEEK_CUR);
  bool is_whole =
      size == 0 || fallocate(to, FALLOC_FL_KEEP_SIZE, 0, size) == 0 || errno == EOPNOTSUPP;
  for (off_t at = 0; is_whole && at < size;)
    is_whole = sendfile(to, descriptor_, &at, static_cast<std::size_t>(size - at)) > 0;
  is_whole = is_whole && ftruncate(to, size) == 0;
  return close(to) == 0 && is_whole;
}

}  // namespace heapsum
