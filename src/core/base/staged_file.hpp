// SPDX-License-Identifier: Apache-2.0
// The new content of a file, which replaces the old content only at commit().
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <streambuf>
#include <string>
#include <string_view>
#include <vector>

namespace heapsum {

/// The reason why an output does not replace a file that the run has read.
inline constexpr std::string_view kIsInput = "it is an input, and would be overwritten";

/// Follows symbolic links, also to a file that does not exist yet. Returns nothing for a descriptor, such as /dev/stdout.
std::optional<std::filesystem::path> behind_links(std::filesystem::path file);

class StagedFile : public std::streambuf {
 public:
  explicit StagedFile(const std::string& name);
  StagedFile(const StagedFile&) = delete;
  StagedFile& operator=(const StagedFile&) = delete;
  ~StagedFile() override;

  /// The errno of the first failure, or 0. After a failure nothing more is written.
  [[nodiscard]] int error() const { return error_; }
  [[nodiscard]] bool commit();

 private:
  enum class Staging : std::uint8_t {
    none,  // a device, a pipe or an inherited descriptor
    beside,  // in the target's folder; without a name if possible, so that a kill leaves nothing behind
    memory  // the target is writable, but its folder is not
  };

  int_type overflow(int_type next) override;
  int sync() override;

  bool open_stage();
  bool open_beside();
  bool rename_to_target();
  [[nodiscard]] bool copy_to_target() const;

  std::filesystem::path target_;
  std::string temporary_{};  // the name of the staged content, while it has one
  Staging staging_ = Staging::none;
  int descriptor_ = -1;
  int error_ = 0;
  bool replaces_ = false;  // the target exists
  std::vector<char> buffer_;
};

}  // namespace heapsum
