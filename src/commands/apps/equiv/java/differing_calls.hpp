// SPDX-License-Identifier: Apache-2.0
// Runs call sequences on both versions, and shortens one on which they differ.
#pragma once

#include <optional>
#include <vector>

#include <heapsum/calls/pool.hpp>
#include <heapsum/findings/equivalence.hpp>

namespace heapsum::equiv {

struct DifferingCalls {
  calls::Sequence sequence{};
  jvm::TestRun before{}, after{};
  report::VersionDifference difference{};  // has the calls up to the first result that differs
  /// The name of the observer with that result, which is empty for a variable. A tested call has none.
  std::optional<std::string> observer{};
  callers::Calls calls{};   // up to that result, with their outcomes in the old version
  std::string accessors{};  // as Reading::methods, if the difference lies inside that result
};

inline constexpr const char* kDoesNotEnd = "does not end";

/// Returns the difference in the last call of a walk, if it has one.
std::optional<report::VersionDifference> last_difference(const calls::Sequence& walk,
                                                         const jvm::TestRun& was,
                                                         const jvm::TestRun& now);

/// The private state of the objects that a limit kept the calls from reading.
enum class Unread : std::uint8_t { alike, may_differ };

/// Both pools measure the same class, and must outlive it.
class TwoPools {
 public:
  TwoPools(calls::Pool& before, calls::Pool& after, const cage::Patience& patience)
      : before_(before), after_(after), patience_(patience) {}

  /// Returns the sequences that differ in one run. Those that are not likely fixes come first, and then the shortest.
  std::vector<DifferingCalls> suspects(const std::vector<calls::Sequence>& all);
  /// Returns the difference with as few calls and as short values as it finds. Returns nothing unless it repeats alone, also
  /// with another clock and other identity hash codes.
  std::optional<DifferingCalls> confirmed(const DifferingCalls& suspect,
                                          const calls::Pool& planner);
  /// Returns the difference of these very calls, if it repeats in that way.
  std::optional<DifferingCalls> stable(const calls::Sequence& sequence);
  /// Returns nothing unless a sequence of the method has agreed so far only up to a limit. State that varies counts as alike.
  std::optional<Unread> unread_by(const programs::Entry& entry);

 private:
  std::optional<DifferingCalls> shorter(const DifferingCalls& known, const calls::Pool& planner);

  calls::Pool &before_, &after_;
  cage::Patience patience_;
  /// The methods with unread objects, each with a sequence in which these may differ if there is one.
  std::map<programs::Entry, std::optional<calls::Sequence>> cut_{};
};

}  // namespace heapsum::equiv
