// SPDX-License-Identifier: Apache-2.0
// Searches for call sequences on which the versions differ. It needs no shared heap and no model, so it is an independent
// second opinion.
#pragma once

#include <map>
#include <set>

#include <heapsum/calls/pool.hpp>

#include "../versions.hpp"
#include "differing_calls.hpp"
#include "version_pool.hpp"

namespace heapsum::equiv {

/// A difference that a JVM shows by calls.
struct ShownByCalls {
  report::VersionDifference difference{};
  TestByCalls test{};
  /// Another subject that may be the cause: the observer with the differing result, or a call that builds the input.
  std::optional<std::size_t> observer{};
  bool is_own =
      false;  // the subject is the last call, and has differed on an input that both versions built alike
  std::vector<std::size_t>
      other_suspects{};  // the further subjects that a walk runs, the likeliest first
  /// No option rules it out. Otherwise it only confirms a difference that the solver finds.
  bool is_counted = false;
  std::string of{};  // the class that the calls are on
};

/// How near the calls have come to the edit.
struct EditReach {
  calls::Goals taken{};  // by the new version
  bool has_run_edit = false;
  std::set<std::string> unfinished{};  // the classes whose walks would have gone on
  std::string obstacle{};  // a sentence on the first failure that has kept the walks from a class
};

struct Pooled {
  std::map<std::size_t, ShownByCalls> by_subject{};
  /// The differences of seeded calls and of walks count, as in ShownByCalls. Walks obey some options that those calls do not.
  bool are_all_counted = false, are_walks_counted = false;
  bool has_run = false;
  bool has_only_walks = false;
  jvm::WalkRestrictions restrictions{};
  std::map<std::size_t, Unread> unread{};  // by subject
  std::set<std::size_t> unbuilt{};         // subjects for which no walk could build an object
  EditReach reach{};
};

using OnPooled = std::function<void(const Pooled&)>;

/// It takes up to a third of the timeout, and passes on what it has after each new difference.
Pooled pooled_differences(const Versions& versions, const Sources& sources,
                          const Settings& settings, VersionPools& pools,
                          const OnPooled& on_progress);
/// Adds the differences of a brief search with these values. It takes up to a sixth of the timeout.
Pooled with_hinted_differences(Pooled known, const calls::Hints& hints, const Versions& versions,
                               const Settings& settings, const OnPooled& on_progress);

/// Returns the time that the solver has to leave for with_further_walks.
task::Clock::duration time_of_further_walks(const Pooled& known, const Settings& settings);
/// Gives the unfinished walks the rest of their share of the limits, in turns that double, while `is_open` holds.
Pooled with_further_walks(Pooled known, const Versions& versions, const Settings& settings,
                          const std::function<bool(const Pooled&)>& is_open,
                          const OnPooled& on_progress);

}  // namespace heapsum::equiv
