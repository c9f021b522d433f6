// SPDX-License-Identifier: Apache-2.0
// The user's cache folder (docs/reference/java.md). An entry is one file, named by its key, that holds a checksum and a bundle.
// Entries appear by a rename, so reading and writing need no lock. Any failure is a miss and never an error.
// Callers copy an entry's files elsewhere: no sandbox is given access to the folder.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <utility>

#include <heapsum/base/budget.hpp>

#include "bundle.hpp"

namespace heapsum::jvm {

class Cache {
 public:
  static constexpr std::uintmax_t kMostBytes = std::uintmax_t{256} << 20;
  static constexpr std::uintmax_t kLargestEntry = std::uintmax_t{64} << 20;

  /// Opens $XDG_CACHE_HOME/heapsum or ~/.cache/heapsum, and creates it if need be. Fails unless the user, and nobody
  /// else, can write there.
  static std::optional<Cache> open();

  /// A key is the result of a Digest. A damaged entry is removed.
  [[nodiscard]] std::optional<Bundle> load(const std::string& key) const;
  [[nodiscard]] bool has(const std::string& key) const;
  /// Adds an entry, and removes the least recently used ones beyond kMostBytes.
  void store(const std::string& key, const Bundle& files) const;
  /// Runs the work while no other process runs such work on this folder. It stops waiting for such a process when that is
  /// suspended, or when the patience is over.
  void exclusively(const std::function<void()>& work, const Budget& patience) const;

 private:
  explicit Cache(std::filesystem::path folder) : folder_(std::move(folder)) {}
  void trim() const;

  std::filesystem::path folder_;
};

}  // namespace heapsum::jvm
