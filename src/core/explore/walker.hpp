// SPDX-License-Identifier: Apache-2.0
// One worker of a shared exploration. Its units are ways. It gives away the state that it would come to last, which is its
// largest part, and reports from time to time what it has found and which ways it has left.
#pragma once

#include <deque>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <heapsum/cluster/pool.hpp>
#include <heapsum/explore/workers.hpp>

#include "search.hpp"

namespace heapsum::explore {

/// The data of a report: all since the worker's last one.
struct Slice {
  Result result{};
  std::string gathered{};
  bool is_preview = false;          // only for the progress line; the next slice counts it again
  std::vector<Way> done{}, open{};  // the units of its report
};

cluster::Unit unit_of(const Way& way);
Way way_of(const cluster::Unit& unit);
void add(Result& sum, const Result& part);

class Walker {
 public:
  Walker(const Worker& worker, const Budget& budget, cluster::Channel& channel, std::size_t ranks);

  /// The merging before the first fork may take long, and every worker needs it, so all do it at the same time.
  void prepare();
  cluster::Finish walk(const cluster::Unit& unit);

 private:
  void guarded(const std::function<void()>& action);
  std::optional<Waiting> again(const Way* way);
  void remember(Waiting state);
  bool start(Search& search, const Way& way);
  bool is_within_budget();
  bool may_go_on(Search& search);
  void report_between_paths(Search& search, const Frontier& frontier);
  Slice take_slice(Search& search, const Frontier& frontier);
  void commit(Slice slice, std::set<cluster::Unit> left);

  const Worker& worker_;
  const Budget& budget_;
  cluster::Channel& channel_;
  std::size_t ranks_;
  cluster::Clock::time_point begin_ = cluster::Clock::now(), report_at_{}, preview_at_{};
  bool is_report_due_ = false;
  Stop stop_ = Stop::finished;
  std::vector<Waiting> trunk_{};  // the successors of the first real fork; every way passes one
  std::deque<Waiting> recent_{};  // that it began with or gave away
  std::vector<Waiting> trail_{};
  // Of the unit at hand.
  std::set<cluster::Unit> left_{};   // at the last report
  std::set<cluster::Unit> given_{};  // since then
  Meetings reported_{};
  cluster::Finish finish_{};
};

}  // namespace heapsum::explore
