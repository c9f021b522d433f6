// SPDX-License-Identifier: Apache-2.0
// Rank 0 adds up the slices of all walkers. The first limit that one of them reaches stops all.
#include <heapsum/explore/workers.hpp>

#include <map>
#include <memory>

#include <heapsum/cluster/codec.hpp>

#include "spent.hpp"
#include "walker.hpp"

namespace heapsum::explore {
namespace {

/// The ways whose paths have not all been reported. No path comes before the way that it lies under.
class OpenWays {
 public:
  /// A way may be done before its giver has reported it as open. Until then, a way above it stays open.
  void note(const Slice& slice) {
    for (const Way& way : slice.open) count(way, 1);
    for (const Way& way : slice.done) count(way, -1);
  }
  /// Returns null if there is none.
  [[nodiscard]] const Way* first() const {
    return counts_.empty() ? nullptr : &counts_.begin()->first;
  }

 private:
  void count(const Way& way, int change) {
    if ((counts_[way] += change) == 0) counts_.erase(way);
  }

  std::map<Way, int> counts_{{Way{}, 1}};
};

}  // namespace

Result explore(std::vector<Worker> workers, const Budget& budget,
               const std::function<void(const Result&)>& on_progress, const Sharing& sharing) {
  const std::size_t ranks = sharing.job != nullptr ? sharing.job->ranks() : 1;
  const bool is_helper = sharing.job != nullptr && sharing.job->is_helper();
  cluster::Pool pool(sharing.job, workers.size(), cluster::Splitting::on_demand,
                     [&](std::size_t thread, cluster::Channel& channel) {
                       auto walker =
                           std::make_shared<Walker>(workers[thread], budget, channel, ranks);
                       if (thread > 0 || is_helper) walker->prepare();
                       return [walker](const cluster::Unit& unit) { return walker->walk(unit); };
                     });
  Result sum;
  std::map<std::size_t, Result> previews;  // by worker
  OpenWays open;
  const auto on_report = [&](std::size_t worker, const std::string& data) {
    const auto slice = cluster::decoded<Slice>(data);
    previews.erase(worker);
    if (slice.is_preview) return previews.emplace(worker, slice.result).second;
    if (sharing.on_gathered) sharing.on_gathered(worker, slice.gathered);
    open.note(slice);
    add(sum, slice.result);
    if (sum.stop == Stop::finished) sum.stop = slice.result.stop;
    return sum.stop == Stop::finished;
  };
  Stop stop_here = Stop::finished;
  const auto on_tick = [&] {
    if (const Way* first = open.first(); first != nullptr && sharing.on_finished_before)
      sharing.on_finished_before(*first);
    Result so_far = sum;
    for (const auto& [worker, preview] : previews) add(so_far, preview);
    if (on_progress) on_progress(so_far);
    if (sum.stop == Stop::finished && stop_here == Stop::finished) stop_here = spent(budget, 0, 0);
    return stop_here == Stop::finished;
  };
  const std::size_t waiting = pool.run(unit_of({}), {on_report, on_tick});
  sum.unexplored += waiting;
  if (stop_here != Stop::finished && (waiting > 0 || sum.stop != Stop::finished))
    sum.stop = stop_here;
  return sum;
}

}  // namespace heapsum::explore
