// SPDX-License-Identifier: Apache-2.0
// One search for failures in a Java method or in its driver. It gives no verdict, and lowers only what its paths reach.
#pragma once

#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <vector>

#include <heapsum/drivers/drivers.hpp>
#include <heapsum/findings/check.hpp>
#include <heapsum/jvm/replay.hpp>
#include <heapsum/task/task.hpp>

namespace heapsum::check {

struct Attempt {
  task::Settings how{};
  task::Deadline deadline{};     // of lowering and exploring
  jvm::Machine* java = nullptr;  // null: nothing is replayed on a JVM
  cage::Patience patience{};     // for the replays
  /// The class is not the JDK's, and not the user's either.
  std::function<bool(const std::string& internal_name)> is_library{};
  /// The defect is worth a small input and a replay. The others are returned as they were found.
  std::function<bool(const report::Defect&)> is_wanted{};
  std::set<callers::Rule> rules{};  // a failure of a driver whose calls break one is dropped
};

struct Attempted {
  std::vector<report::Defect> defects{};
  std::vector<report::Defect> unconfirmed{};  // wanted, but not reproduced
  std::uint64_t complete = 0;                 // paths through the method that return or fail
  bool is_stopped = false;                    // by a limit
  bool is_bounded = false;                    // the bounds left something out
  std::string obstacle{};                     // unsupported code, or why nothing was explored
  task::Work work = 0;
};

using Lowering = std::function<Result<programs::Target, std::string>(const lower::Demand&)>;

/// Explores a method on symbolic inputs. `extent` grows, and can serve the next attempt on the same method.
Attempted attempt_method(const Lowering& lowering, lower::Extent& extent, const Attempt& attempt);

/// Explores a driver. The defects come with their statements and calls in `scenario`, and those calls as text in `made_by`.
Attempted attempt_driver(const drivers::Drivers& drivers, const drivers::Driver& driver,
                         const Attempt& attempt);

/// The calls of a driver with these values keep the rules of the attempt. A move that has no test is decided by a further run,
/// and is allowed if the machine cannot run that.
bool is_careful(const drivers::Drivers& drivers, const drivers::Driver& driver,
                const jvm::Draws& draws, const Attempt& attempt);

}  // namespace heapsum::check
