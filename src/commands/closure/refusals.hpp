// SPDX-License-Identifier: Apache-2.0
// Sorts the ends of careful calls: an exception is a failure, a refusal, or an obstacle.
#pragma once

#include "bench.hpp"
#include "guards.hpp"
#include "record.hpp"
#include "transition.hpp"

namespace heapsum::closure {

class Refusals final : public Judge {
 public:
  Refusals(Bench& bench, Record& record) : bench_(bench), record_(record) {}

  void restart() override;
  bool judge(const Transition& end) override;

  [[nodiscard]] Guards::Found guards() const { return guards_.found(surface_); }
  /// Returns the obstacles that only the end of a search shows: exceptions that are refusals only if a member never returns.
  [[nodiscard]] std::vector<Obstacle> obstacles() const;
  /// Adds the failures of the members that needed a query, and have none.
  void add_unguarded(const Frontier& frontier);

 private:
  void note_end(const Transition& end);
  void note_throw(const Transition& end);
  /// An iterator documents that it throws this, and a writer of its structure throws it too in the state of the run.
  bool is_refused_like_writers(const Transition& end, const report::Cause& cause);
  /// Each path of a call of the writer throws, and some throw this.
  bool refuses(const Member& writer, const Start& start, const std::string& thrown);
  bool stores_element(const Frontier& frontier, const Failures::Moves& moves);

  Bench& bench_;
  Record& record_;
  const Surface& surface_ = bench_.surface;
  /// What a callee throws; empty once the member has returned.
  std::map<const Member*, std::string> only_throwing_{};
  /// Exceptions by which a member may only say that it is never supported.
  std::map<const Member*, std::string> unless_returning_{};
  /// The `remove` of an iterator with the member that has returned it, where it returns in a plain loop, and where it is unsupported.
  std::set<std::pair<const Member*, const Member*>> removing_{}, not_removing_{};
  Guards guards_{};
  /// The exceptions that are bugs by their label unless a query guards the call, by Member::shown.
  std::multimap<std::string, std::pair<report::Cause, Move>> unguarded_{};
};

}  // namespace heapsum::closure
