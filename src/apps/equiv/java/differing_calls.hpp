// SPDX-License-Identifier: Apache-2.0
// Runs call sequences on both versions, and shortens one on which they differ.
#pragma once

#include <optional>
#include <vector>

#include <heapsum/calls/pool.hpp>
#include <heapsum/report/equivalence.hpp>

namespace heapsum::equiv {

struct DifferingCalls {
  calls::Sequence sequence{};
  jvm::TestRun before{}, after{};
  report::VersionDifference difference{};  // has the calls up to the first result that differs
  std::string observer{};  // the name of the method with that result, unless it is a tested call
  std::vector<std::string>
      accessors{};  // the last lines of the difference, if it lies inside that result
};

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

 private:
  std::optional<DifferingCalls> stable(const calls::Sequence& sequence);
  std::optional<DifferingCalls> shorter(const DifferingCalls& known, const calls::Pool& planner);

  calls::Pool &before_, &after_;
  cage::Patience patience_;
};

}  // namespace heapsum::equiv
