// SPDX-License-Identifier: Apache-2.0
// The unit of a scan's work and its result. Both travel between ranks, and into checkpoints.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include <heapsum/apps/check/attempt.hpp>
#include <heapsum/attempts/ladder.hpp>
#include <heapsum/calls/samples.hpp>
#include <heapsum/calls/schedule.hpp>
#include <heapsum/jvm/fuzzer.hpp>

#include "collection.hpp"

namespace heapsum::scan {

using calls::Input;
using calls::Numbers;

/// Values of report::ScanFindings::stop.
inline constexpr std::string_view kStoppedByTimeout = "--timeout",
                                  kStoppedByInterrupt = "an interrupt";

/// The search in one method.
struct Goal {
  drivers::DriverWish wish{};
  Numbers numbers = Numbers::any;
  lower::Extent extent{};
  task::Bookmark bookmark{};
  jvm::Strings strings{};          // as in jvm::Campaign, and in a result as in jvm::Fuzzed
  std::set<std::string> broken{};  // the subjects of a law that have a counterexample
};

struct Search {
  std::size_t group = 0;
  Input input = Input::built;
  std::vector<Goal> goals{};   // concrete ones share the program's classes; otherwise there is one
  std::uint32_t length = 0;    // of strings and new arrays
  task::Work work = 0;         // for each goal
  std::set<Location> known{};  // no failure at these is replayed
  std::optional<jvm::WalkWish>
      walks{};  // they take the place of drivers, and each goal is one member of their class
};

struct Reached {
  Goal goal{};                   // as the next search needs it
  check::Attempted attempted{};  // its defects are moved to `failures`
  std::vector<Failed> failures{};
  std::set<Location> examined{};  // the concrete pass is done with these
  bool is_prefix = false;         // the wish of the goal has calls that built an object
  unsigned unreached = 100;       // as in jvm::Fuzzed
};

struct Found {
  std::vector<Reached> goals{};  // the first ones, if a limit ended the search
  std::string trouble{};         // why the concrete pass cannot run
  std::string law_trouble{};     // why the laws cannot
  bool has_jvm_failed = false;   // as in report::ScanFindings
  bool is_over_memory = false;
  bool is_final = false;  // as cluster::Calls means it
};

}  // namespace heapsum::scan
