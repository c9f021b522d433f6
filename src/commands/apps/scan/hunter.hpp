// SPDX-License-Identifier: Apache-2.0
// Runs the searches of a scan. Every rank has a hunter, with its own drivers and JVMs.
#pragma once

#include <deque>
#include <memory>
#include <mutex>
#include <optional>
#include <vector>

#include <heapsum/apps/scan/scan.hpp>
#include <heapsum/jvm/fuzzer.hpp>

#include "methods.hpp"
#include "search.hpp"

namespace heapsum::scan {

/// Each starts with its first request, unless it was started ahead.
struct Jvms {
  Jvms(const std::string& home, jvm::Trust trust) : of_replays(home, "", trust) {}

  jvm::Machine of_replays;
  std::vector<std::unique_ptr<jvm::Fuzzer>> idle{};
};

class Hunter {
 public:
  struct Ends {
    task::Deadline of_search;
    cage::Patience of_replays;
  };

  Hunter(const programs::Project& project, const Settings& settings, std::deque<Group>& groups,
         const Collection& collection, Ends ends);

  /// Several threads may call it at once, for one group.
  Found search(const Search& search, task::Deadline deadline);
  /// Returns the JVM and the limits for a search that comes after all others.
  check::Attempt last_attempt();

 private:
  Found with_fuzzer(const Search& search, check::Attempt attempt, jvm::Fuzzer& fuzzer);
  std::unique_ptr<jvm::Fuzzer> idle_fuzzer();
  Reached symbolically(const Search& search, check::Attempt attempt);
  [[nodiscard]] check::Attempt attempt_for(const Search& search) const;

  const programs::Project& project_;
  const Settings& settings_;
  std::deque<Group>& groups_;
  const Collection& collection_;
  Ends ends_;
  std::shared_ptr<Jvms> jvms_;
  jvm::Machine& java_ = jvms_->of_replays;
  std::string folder_ = java_.new_folder();  // of all drivers
  std::deque<drivers::Drivers> drivers_{};   // by group
  std::optional<cage::Scratch> laws_{};      // their classes, if a group has laws
  std::string law_trouble_{};
  std::mutex mutex_{};
  std::optional<std::size_t> group_{};  // whose class path the machines have
  std::vector<std::unique_ptr<jvm::Fuzzer>>& idle_ = jvms_->idle;
};

}  // namespace heapsum::scan
