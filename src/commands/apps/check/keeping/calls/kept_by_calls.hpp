// SPDX-License-Identifier: Apache-2.0
// The passes of --keeps that make calls: walks before and after the searches, the laws of containers, and the search of states.
#pragma once

#include <set>
#include <string>
#include <vector>

#include <heapsum/apps/check/brief_scans.hpp>

#include "culprit.hpp"
#include "states/built_states.hpp"

namespace heapsum::check {

class KeptByCalls {
 public:
  /// Requires: the list is of Java, and has --keeps.
  KeptByCalls(const programs::TargetList& list, const Settings& settings, task::Deadline end,
              jvm::Machine* java);

  /// Returns the methods that brief walks show to break a checker.
  std::set<std::size_t> walk_first();
  /// Tests the laws of containers and of collections, before the searches can use up the time.
  void test_laws();
  /// Adds what those walks have found. If no defect counts then, longer walks attack the verdicts.
  void add_walks(std::span<CheckedMethod> checked);
  /// Looks for calls to each break that has none. Returns what holds of each class that is neither proved nor broken.
  std::vector<std::string> add_states(std::span<CheckedMethod> checked);
  /// Adds the wrong results that `test_laws` has found.
  void add_laws(std::span<CheckedMethod> checked);

 private:
  [[nodiscard]] bool may_call() const;
  [[nodiscard]] bool has_walks() const;
  [[nodiscard]] Budget budget() const { return settings_.how.budget.until(end_); }
  void announce(const report::Defect& d) const;

  const programs::TargetList& list_;
  const Settings& settings_;
  const task::Deadline end_;
  CheckSearcher searcher_;
  const std::vector<programs::Entry> entries_;
  const Culprits culprits_{searcher_->api(), settings_, entries_};
  std::vector<BreakingCalls> found_;
  std::vector<WrongResult> wrong_results_;
};

}  // namespace heapsum::check
