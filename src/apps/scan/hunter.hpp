// SPDX-License-Identifier: Apache-2.0
// The unit of a scan: one search in one method. Every rank has a hunter, which compiles the drivers that its searches need.
#pragma once

#include <deque>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <heapsum/apps/check/attempt.hpp>
#include <heapsum/apps/scan/scan.hpp>
#include <heapsum/task/ladder.hpp>

#include "collection.hpp"
#include "methods.hpp"

namespace heapsum::scan {

/// A programs::DriverWish for a method of a group.
struct Driver {
  std::size_t method = 0, calls = 0;
  bool is_repeated = false;
  // NOLINTNEXTLINE(readability-implicit-bool-conversion): it is in the comparison that the compiler writes
  auto operator<=>(const Driver&) const = default;
};

/// How much code is lowered, as in lower::Demand.
struct Extent {
  std::optional<std::size_t> instructions = lower::kFirstInstructions;
  std::set<std::string> needed{};
};

struct Search {
  std::size_t group = 0;
  Driver driver{};
  std::vector<Driver> batch{};  // are compiled together; none: the inputs are symbolic
  Extent extent{};
  std::uint32_t length = 0;  // of strings and new arrays
  task::Work work = 0;
  std::set<Location> bugs{};  // that are known
  task::Bookmark bookmark{};
};

struct Found {
  std::optional<check::Attempted> attempted{};  // none: the drivers could not be compiled
  std::string trouble{};                        // why not, unless a limit stopped javac
  Extent extent{};
  task::Bookmark bookmark{};
  bool is_over_memory = false;
  bool is_final = false;  // as cluster::Calls means it
};

class Hunter {
 public:
  struct Ends {
    task::Deadline of_search;
    cage::Patience of_replays;
  };

  Hunter(const programs::Project& project, const Settings& settings, std::deque<Group>& groups,
         const Collection& collection, Ends ends);

  /// Several threads may call it at once, for one batch. The time for javac does not count against the deadline.
  Found search(const Search& search, task::Deadline deadline);

 private:
  struct Compiled {
    std::vector<Driver> batch{};
    std::unique_ptr<programs::Drivers> drivers{};
    std::string trouble{};
  };

  const Compiled& compiled(const Search& search);
  [[nodiscard]] check::Attempt attempt_for(const Search& search) const;
  [[nodiscard]] bool is_over(task::Deadline deadline) const;

  const programs::Project& project_;
  const Settings& settings_;
  std::deque<Group>& groups_;
  const Collection& collection_;
  Ends ends_;
  std::optional<jvm::Machine> java_{};
  std::mutex mutex_{};
  std::vector<Compiled> compiled_;  // by group
  const Compiled* in_use_ = nullptr;
};

}  // namespace heapsum::scan
