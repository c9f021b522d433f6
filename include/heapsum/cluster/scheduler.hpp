// SPDX-License-Identifier: Apache-2.0
// Decides which worker does which unit of work, and which workers are asked to split theirs. A worker is a thread of any rank.
//
// The scheduler has no thread, clock or transport: its owner tells it what happened, and carries out its orders. So a simulation
// can run it too. Each unit is handed out once, the shallowest first, and units of one depth in the order of their numbers.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>

namespace heapsum::cluster {

using UnitId = std::uint64_t;

enum class Splitting : std::uint8_t { never, on_demand };

class Scheduler {
 public:
  struct Order {
    std::size_t worker = 0;
    std::optional<UnitId> unit{};  // none: give away the largest part of yours, once you can
    bool operator==(const Order&) const = default;
  };

  explicit Scheduler(Splitting splitting) : splitting_(splitting) {}

  /// The worker is new, or has finished its unit.
  void idle(std::size_t worker);
  /// The depth estimates the size: a deeper unit is smaller.
  void add(UnitId unit, std::uint32_t depth);
  /// A busy worker has split off this unit.
  void gave(std::size_t worker, UnitId unit, std::uint32_t depth);
  /// No further order is given.
  void stop() { is_stopped_ = true; }
  /// Call it after each event, until it returns nothing.
  std::optional<Order> next();

  [[nodiscard]] bool is_busy(std::size_t worker) const { return busy_.contains(worker); }
  [[nodiscard]] bool is_done() const { return busy_.empty() && (is_stopped_ || waiting_.empty()); }
  [[nodiscard]] std::size_t waiting() const { return waiting_.size(); }

 private:
  Splitting splitting_;
  bool is_stopped_ = false;
  std::set<std::pair<std::uint32_t, UnitId>> waiting_{};
  std::set<std::size_t> idle_{};
  std::map<std::size_t, std::uint32_t> busy_{};  // with the least depth of what each has left
  std::set<std::pair<std::uint32_t, std::size_t>> unasked_{};  // of the busy workers, by that depth
};

}  // namespace heapsum::cluster
