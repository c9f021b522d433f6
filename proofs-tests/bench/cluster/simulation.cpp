// SPDX-License-Identifier: Apache-2.0
#include "simulation.hpp"

#include <algorithm>
#include <deque>
#include <functional>
#include <map>

#include <heapsum/cluster/scheduler.hpp>
#include <heapsum/explore/pace.hpp>

namespace heapsum::simulation {

namespace {

class Cluster {
 public:
  Cluster(const std::vector<Node>& tree, semantics::PolicyName policy, double stretch,
          std::size_t ranks, const Network& network)
      : tree_(tree), policy_(policy), stretch_(stretch), network_(network), workers_(ranks) {}

  Outcome run() {
    for (std::size_t w = 0; w < workers_.size(); ++w) scheduler_.idle(w);
    scheduler_.add(0, 0);
    dispatch();
    while (!scheduler_.is_done()) {
      const auto event = events_.extract(events_.begin());
      now_ = event.key();
      event.mapped()();
    }
    outcome_.wall = now_;
    return outcome_;
  }

 private:
  struct Worker {
    std::deque<std::size_t> waiting{}, recent{}, trail{};
    double clock = 0;                  // when it takes the next of them
    double end = 0;                    // of its unit, unless it gives more away
    std::uint64_t unit = 0, plan = 0;  // count up, and so outdate events
  };

  void at(double time, std::function<void()> event) { events_.emplace(time, std::move(event)); }

  /// Rank 0 handles one message at a time. Returns when it has handled this one.
  double served(double bytes) {
    const double cost = network_.service + bytes / network_.bytes_a_second;
    outcome_.serving += cost;
    return free_at_ = std::max(free_at_, now_) + cost;
  }

  void send_to_rank_0(double time, double bytes, const std::function<void()>& effect) {
    at(time + network_.latency, [=, this] {
      at(served(bytes), [=, this] {
        effect();
        dispatch();
      });
    });
  }

  void dispatch() {
    while (const auto order = scheduler_.next()) {
      const double bytes = order->unit ? tree_[*order->unit].way_bytes : 0;
      at(served(bytes) + network_.latency,
         [this, order] { order->unit ? take(order->worker, *order->unit) : split(order->worker); });
    }
  }

  static void remember(Worker& worker, std::size_t node) {
    if (worker.recent.size() == explore::kMostRecent) worker.recent.pop_front();
    worker.recent.push_back(node);
  }

  /// From the root's child to the node.
  [[nodiscard]] std::deque<std::size_t> turns_to(std::size_t node) const {
    std::deque<std::size_t> turns;
    for (; node != 0; node = tree_[node].parent) turns.push_front(node);
    return turns;
  }

  std::size_t replayed_from(Worker& worker, std::size_t node) const {
    const std::deque<std::size_t> turns = turns_to(node);
    std::erase_if(worker.trail,
                  [&](std::size_t n) { return !std::ranges::binary_search(turns, n); });
    const std::size_t known = worker.trail.empty() ? 0 : worker.trail.back();
    while (node != known && std::ranges::count(worker.recent, node) == 0) node = tree_[node].parent;
    for (const std::size_t n : turns)
      if (n > node && worker.trail.size() < explore::kLongestTrail) worker.trail.push_back(n);
    return node;
  }

  void unroll(Worker& worker) {
    explore::Way way;
    for (const std::size_t n : turns_to(worker.waiting[0]))
      way.turns.push_back({tree_[n].depth, 1});
    for (std::size_t links = explore::links_ahead(way, policy_); links > 0; --links) {
      const Node& node = tree_[worker.waiting.front()];
      if (node.children == 0) return;
      worker.waiting.pop_front();
      worker.clock += node.own * stretch_;
      outcome_.useful += node.own * stretch_;
      for (std::size_t i = node.children; i-- > 0;) worker.waiting.push_front(node.first_child + i);
    }
  }

  void take(std::size_t w, std::size_t node) {
    Worker& worker = workers_[w];
    ++outcome_.units;
    const double replay =
        (tree_[node].replay - tree_[replayed_from(worker, node)].replay) * stretch_;
    remember(worker, node);
    outcome_.replaying += replay;
    worker.waiting = {node};
    worker.clock = now_ + replay;
    worker.end = worker.clock + tree_[node].total * stretch_;
    unroll(worker);
    plan_end(w);
    plan_report(w);
  }

  void step(Worker& worker) {
    const Node& node = tree_[worker.waiting.back()];
    worker.waiting.pop_back();
    worker.clock += node.own * stretch_;
    outcome_.useful += node.own * stretch_;
    for (std::size_t i = 0; i < node.children; ++i) worker.waiting.push_back(node.first_child + i);
  }

  void split(std::size_t w) {
    Worker& worker = workers_[w];
    while (!worker.waiting.empty() && (worker.clock < now_ || worker.waiting.size() < 2))
      step(worker);
    if (worker.waiting.empty()) return;
    const std::size_t node = worker.waiting.front();
    worker.waiting.pop_front();
    remember(worker, node);
    worker.end -= tree_[node].total * stretch_;
    send_to_rank_0(worker.clock, tree_[node].way_bytes,
                   [=, this] { scheduler_.gave(w, node, tree_[node].depth); });
    plan_end(w);
  }

  void plan_end(std::size_t w) {
    at(std::max(workers_[w].end, workers_[w].clock), [this, w, plan = ++workers_[w].plan] {
      Worker& worker = workers_[w];
      if (plan != worker.plan) return;
      while (!worker.waiting.empty()) step(worker);
      ++worker.unit;
      send_to_rank_0(now_, network_.report_bytes, [] {});
      send_to_rank_0(now_, 0, [=, this] { scheduler_.idle(w); });
    });
  }

  void plan_report(std::size_t w) {
    using Seconds = std::chrono::duration<double>;
    const Seconds pause = explore::pause_after(
        std::chrono::duration_cast<explore::Pause>(Seconds(now_)), workers_.size());
    at(now_ + pause.count(), [this, w, unit = workers_[w].unit] {
      if (unit != workers_[w].unit) return;
      double bytes = network_.report_bytes;
      for (const std::size_t node : workers_[w].waiting) bytes += 2 * tree_[node].way_bytes;
      send_to_rank_0(now_, bytes, [] {});
      plan_report(w);
    });
  }

  const std::vector<Node>& tree_;
  semantics::PolicyName policy_;
  double stretch_;
  Network network_;
  std::vector<Worker> workers_;
  cluster::Scheduler scheduler_{cluster::Splitting::on_demand};
  std::multimap<double, std::function<void()>> events_{};
  double now_ = 0, free_at_ = 0;
  Outcome outcome_{};
};

}  // namespace

Outcome simulated(const std::vector<Node>& tree, semantics::PolicyName policy, double stretch,
                  std::size_t ranks, const Network& network) {
  return Cluster(tree, policy, stretch, ranks, network).run();
}

}  // namespace heapsum::simulation
