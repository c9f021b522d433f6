// SPDX-License-Identifier: Apache-2.0
// One entry method of `heapsum check`: explore it, and replay what fails.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <heapsum/attempts/samples.hpp>
#include <heapsum/cage/run.hpp>
#include <heapsum/findings/check.hpp>
#include <heapsum/jvm/replay.hpp>
#include <heapsum/task/methods.hpp>
#include <heapsum/task/task.hpp>
#include <heapsum/verdict/table.hpp>

#include "bounds/beyond_bounds.hpp"

namespace heapsum::check {

using task::Work;

/// The evidence of an attempt, and what the schedule needs to know of its search.
struct CheckedMethod {
  verdict::Table table{};
  bool has_unexplored = false;                  // states at the end of the search
  bool is_at_top = false;                       // an attempt at higher bounds was stopped
  bool is_late = false;                         // it was the time that stopped it
  bool is_paused = false;                       // for a turn of merging
  bool is_out_of_work = false;                  // it was the limit on work
  bool needs_code = false;                      // a path ended at a method that is not lowered yet
  Work work = 0;                                // of its explorations
  std::optional<BeyondBounds> shown{};          // by induction; none: it was not tried
  std::set<Site> overflows{};                   // of the stack, which may be full at any call
  std::set<syntax::ExprId> unsupported{};       // where paths ended at unsupported code
  std::uint64_t ended = 0, returned_false = 0;  // paths, as the ledger counts them

  [[nodiscard]] bool has_defect() const { return !table.confirmed().empty(); }
  /// The search was stopped, and no proof covers the rest.
  [[nodiscard]] bool is_cut_short() const { return has_unexplored && !table.open().is_proved; }
  /// A program with more code follows.
  [[nodiscard]] bool is_replaced() const { return needs_code && !is_late && !is_out_of_work; }
  [[nodiscard]] bool is_stopped() const { return is_at_top || is_cut_short(); }
  [[nodiscard]] task::BoundKinds left_out_by() const;
};

/// Returns the defects of confirmed or unconfirmed failures.
template <typename Evidence>
std::vector<report::Defect> defects_in(std::vector<Evidence> failures) {
  std::vector<report::Defect> all;
  all.reserve(failures.size());
  for (Evidence& failure : failures) all.push_back(std::move(failure.defect));
  return all;
}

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
  bool is_first = false;                       // of the attempts within the given bounds
};

/// Searches once, and tries no proof.
CheckedMethod check_method(const task::Task& task, const Java& java, const Beyond& beyond,
                           task::Reporter& reporter);

}  // namespace heapsum::check
