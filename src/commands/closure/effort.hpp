// SPDX-License-Identifier: Apache-2.0
// Counts the work of a search, and says when it has to stop.
#pragma once

#include "failures.hpp"

namespace heapsum::closure {

class Effort {
 public:
  /// It outlives the searches of a request.
  struct Memory {
    task::Work work = 0;          // of the earlier searches
    bool has_difference = false;  // a JVM has confirmed it

    /// The surface and its driver compare each member with each class of the nest, and each new held class needs new ones.
    void charge(const Surface& surface) {
      work += surface.members().size() * surface.inside().size();
    }
  };
  Effort(Memory& memory, const Request& request, const Failures& failures, const World& world)
      : memory_(memory), request_(request), failures_(failures), world_(world) {}

  [[nodiscard]] task::Work work() const { return memory_.work + failures_.work() + world_.work(); }
  void limit_to(task::Work most) { most_work_ = std::min(most_work_, most); }
  void note_difference() { memory_.has_difference = true; }
  /// Looks for a reason. Once there is one, it stays.
  std::string_view reason_to_stop();
  /// Returns the reason that was found last, without looking again.
  [[nodiscard]] std::string_view known_reason() const { return stop_; }
  [[nodiscard]] bool is_stopped() const { return !stop_.empty(); }
  [[nodiscard]] Frontier::HeadStart head_start() const;
  /// The search on this surface is over.
  void conclude() { memory_.work += world_.work(); }

 private:
  Memory& memory_;
  const Request& request_;
  const Failures& failures_;
  const World& world_;
  task::Work most_work_ = request_.most_work;
  std::optional<task::Work> work_at_bug_{};
  std::string_view stop_{};
};

}  // namespace heapsum::closure
