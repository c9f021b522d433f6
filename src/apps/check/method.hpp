// SPDX-License-Identifier: Apache-2.0
// One entry method of `heapsum check`: explore it, replay what fails, judge its properties.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <heapsum/cage/run.hpp>
#include <heapsum/jvm/replay.hpp>
#include <heapsum/report/check.hpp>
#include <heapsum/task/methods.hpp>
#include <heapsum/task/samples.hpp>
#include <heapsum/task/task.hpp>

#include "bounds/beyond_bounds.hpp"

namespace heapsum::check {

using task::Work;

/// The inputs of a method that were decided, the most first.
enum class Coverage : std::uint8_t { all, within_accepted_bounds, open };

struct CheckedMethod {
  report::MethodCheck method;  // without its verdict, which grounds/verdict.hpp derives
  Coverage coverage = Coverage::open;
  task::BoundKinds left_out_by{};
  bool is_stopped = false;              // before the end of the exploration
  bool is_cut_short = false;            // the same, but not by an attempt at higher bounds
  bool is_late = false;                 // it was the time that stopped it
  bool is_paused = false;               // for a turn of merging
  bool is_out_of_work = false;          // it was the limit on work
  Work work = 0;                        // of its explorations
  std::optional<BeyondBounds> shown{};  // by induction; none: it was not tried
  std::vector<report::Property> properties;
  std::vector<report::Defect> defects, unconfirmed;
  std::set<syntax::ExprId> unsupported{};       // where paths ended at unsupported code
  std::uint64_t ended = 0, returned_false = 0;  // paths, as the ledger counts them
  std::vector<std::string> gaps_of_program{};   // the reasons that no proof removes
};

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
  /// Gets the defects that the replays have confirmed, before any proof is tried.
  std::function<void(const std::vector<report::Defect>&)> on_confirmed{};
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
};

CheckedMethod check_method(const task::Task& task, const Java& java, const Beyond& beyond,
                           task::Reporter& reporter);

}  // namespace heapsum::check
