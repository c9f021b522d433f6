// SPDX-License-Identifier: Apache-2.0
// The options and the JVM of one attempt at a method.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <set>
#include <string>

#include <heapsum/attempts/samples.hpp>
#include <heapsum/cage/run.hpp>
#include <heapsum/jvm/replay.hpp>
#include <heapsum/task/methods.hpp>

#include "checked_method.hpp"

namespace heapsum::check {

/// A search for bugs, which needs no verdict. Only the defects that it wants get a small input and a replay.
struct Hunt {
  std::function<bool(const report::Defect&)> is_wanted{};
  std::function<bool(const std::string&)> is_library{};  // adds to Java::libraries
  bool is_driver = false;                                // endless loops are looked for too
  bool may_widen = false;  // a path that ends at a deferred method makes this exploration void
};

/// The virtual machine that defects of a Java program must be met by, too.
struct Java {
  jvm::Machine* machine = nullptr;      // null: the program is no Java, or nobody trusts it
  cage::Patience patience{};            // for all replays
  std::chrono::milliseconds at_most{};  // a call
  std::set<std::string> libraries{};    // classes beyond the JDK's that are not the user's
  const Hunt* hunt = nullptr;
  /// Gets a defect as soon as the search has met it, and its replays have confirmed it.
  std::function<void(const report::Defect&)> on_confirmed{};
};

/// What is said of bounds.
struct Beyond {
  task::BoundKinds accepted{};            // what these leave out is no reason against the method
  std::optional<std::uint32_t> rounds{};  // of a step of induction, at most; none: no induction
  std::optional<BeyondBounds> shown{};    // what induction showed before, within other bounds
  std::optional<Work> most{};             // nobody asked for these bounds: what they may cost
  bool is_last_resort =
      false;  // there is little time: --unwind counts rounds and calls that consult no input too
  std::set<semantics::OutcomeKind> ignored{};  // kinds of defect that nobody asks about
  std::optional<task::Claim> opinion_on{};     // a JVM tests this, and nothing is explored
  bool takes_turns = false;                    // its limit on paths is a pause for merging
  bool excuses_by_label = false;               // so each chain of calls to a failure needs its own
  bool assumes_separation = false;             // as in Settings
  bool has_valid_input = false;                // one is known, although the search may not find it
  bool is_first = false;                       // of the attempts within the given bounds
};

}  // namespace heapsum::check
