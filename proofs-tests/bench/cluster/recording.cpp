// SPDX-License-Identifier: Apache-2.0
#include "recording.hpp"

#include <ctime>
#include <deque>

#include <heapsum/cluster/codec.hpp>
#include <heapsum/task/desk.hpp>

namespace heapsum::simulation {

namespace {

class Recorder : public explore::Frontier {
 public:
  explicit Recorder(double grain) : grain_(grain) {}

  void fork(explore::Waiting& here, std::vector<explore::Waiting>& others,
            std::size_t depth) override {
    if (open_.empty()) begin(0, now());
    const Open& at = open_.back();
    const double replay = nodes_[at.node].replay + now() - at.since;
    const auto bytes = static_cast<std::uint32_t>(nodes_[at.node].way_bytes + turn_bytes());
    for (std::size_t i = 0; i < others.size(); ++i) {
      waiting_.push_back(nodes_.size());
      nodes_.push_back({.replay = replay,
                        .parent = static_cast<std::uint32_t>(at.node),
                        .depth = passed_,
                        .way_bytes = bytes});
      ++nodes_[at.node].children;
    }
    ++passed_;
    inner_->fork(here, others, depth);
  }
  /// Only the first initial state is pushed, and it goes on as the root.
  void push(explore::Waiting state) override {
    inner_->push(std::move(state));
    is_root_next_ = true;
  }
  explore::Waiting pop() override {
    if (!std::exchange(is_root_next_, false)) {
      const double time = now();
      end_path(time);
      const std::size_t next = waiting_.back();
      waiting_.pop_back();
      begin(next, time);
    }
    return inner_->pop();
  }
  [[nodiscard]] std::size_t size() const override { return inner_->size(); }
  std::optional<explore::Waiting> give_away() override { return {}; }

  std::vector<Node> finish() {
    end_path(now());
    return {nodes_.begin(), nodes_.end()};
  }

 private:
  struct Open {
    std::size_t node, below;  // so many states waited when it began
    double since;
  };

  /// In processor time, so that another process does not make a path look long.
  static double now() {
    timespec time{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_nsec) / 1e9;
  }

  std::size_t turn_bytes() {
    while (turn_bytes_.size() <= passed_)
      turn_bytes_.push_back(
          cluster::encoded(explore::Turn{static_cast<std::uint32_t>(turn_bytes_.size()), 1})
              .size());
    return turn_bytes_[passed_];
  }

  void begin(std::size_t node, double time) {
    nodes_[node].first_child = static_cast<std::uint32_t>(nodes_.size());
    passed_ = nodes_[node].depth + 1;
    open_.push_back({node, waiting_.size(), time});
  }

  void end_path(double end) {
    nodes_[open_.back().node].own = end - open_.back().since;
    for (; !open_.empty() && open_.back().below == waiting_.size(); open_.pop_back()) {
      Node& node = nodes_[open_.back().node];
      node.total = end - open_.back().since;
      if (node.total >= grain_) continue;
      node.own = node.total;
      node.children = 0;
      nodes_.resize(node.first_child);
    }
  }

  double grain_;
  std::unique_ptr<explore::Frontier> inner_ = explore::depth_first();
  std::deque<Node> nodes_{Node{}};  // the growth of a vector would count for some path
  std::vector<std::size_t> waiting_{}, turn_bytes_{};
  std::vector<Open> open_{};
  std::uint32_t passed_ = 0;
  bool is_root_next_ = false;
};

}  // namespace

std::vector<Node> recorded(const task::Task& task, double grain) {
  task::Desk desk(task);
  Recorder recorder(grain);
  explore::explore(desk.machine(), recorder, desk.start(), {}, {});
  return recorder.finish();
}

}  // namespace heapsum::simulation
