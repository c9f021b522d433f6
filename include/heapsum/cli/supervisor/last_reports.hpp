// SPDX-License-Identifier: Apache-2.0
// The end of a command whose worker ended abruptly: its reports, its errors and its exit code.
//
// Promise: a finding that fails a build gives exit code 10, and a file of an earlier run is either replaced or an error.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <ostream>
#include <string>
#include <tuple>
#include <vector>

#include <heapsum/options/options.hpp>

#include <heapsum/cli/supervisor/supervisor.hpp>

namespace heapsum::cli {

/// The reports that a command makes from the findings that were handed over.
struct LastReports {
  struct One {
    std::string file;  // empty: standard output
    std::function<void(std::ostream&)> write;
  };
  std::vector<One> reports{};
  bool fails_build = false;
};

/// The files that a command is to write, as they are before it runs.
class EarlierFiles {
 public:
  explicit EarlierFiles(const std::vector<std::string>& files);

  /// Returns those that nothing has replaced.
  [[nodiscard]] std::vector<std::string> remaining() const;

 private:
  using Stamp = std::tuple<std::uint64_t, std::int64_t, std::int64_t>;  // inode, time of change
  static std::optional<Stamp> stamp_of(const std::string& file);

  std::map<std::string, Stamp> stamps_{};
};

/// Writes the reports, says what has happened, and returns the exit code.
int concluded_abruptly(const AbruptEnd& end, const LastReports& last, const EarlierFiles& earlier);

}  // namespace heapsum::cli
