// SPDX-License-Identifier: Apache-2.0
#include <heapsum/cluster/scheduler.hpp>

namespace heapsum::cluster {

namespace {

// A worker that is asked may have nothing to give for a while, and spare units hide the latency of the next request.
constexpr std::size_t kAskedPerIdle = 4;

}  // namespace

void Scheduler::idle(std::size_t worker) {
  if (const auto at = busy_.find(worker); at != busy_.end()) {
    unasked_.erase({at->second, worker});
    busy_.erase(at);
  }
  idle_.insert(worker);
}

void Scheduler::add(UnitId unit, std::uint32_t depth) { waiting_.emplace(depth, unit); }

void Scheduler::gave(std::size_t worker, UnitId unit, std::uint32_t depth) {
  add(unit, depth);
  std::uint32_t& left = busy_.at(worker);
  unasked_.erase({left, worker});
  left = depth;
  unasked_.emplace(left, worker);
}

std::optional<Scheduler::Order> Scheduler::next() {
  if (is_stopped_ || idle_.empty()) return {};
  if (!waiting_.empty()) {
    const auto [depth, unit] = waiting_.extract(waiting_.begin()).value();
    const std::size_t worker = idle_.extract(idle_.begin()).value();
    busy_[worker] = depth;
    unasked_.emplace(depth, worker);
    return Order{worker, unit};
  }
  const std::size_t asked = busy_.size() - unasked_.size();
  if (splitting_ == Splitting::never || unasked_.empty() || asked >= kAskedPerIdle * idle_.size())
    return {};
  return Order{unasked_.extract(unasked_.begin()).value().second};
}

}  // namespace heapsum::cluster
