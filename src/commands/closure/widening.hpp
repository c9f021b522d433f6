// SPDX-License-Identifier: Apache-2.0
// The steps by which a search widens its first bounds.
//
// States in which the caller keeps an iterator, a node or a second instance take most of the work, so they have a bound of their
// own. Each step adds larger states, larger ones with handles, or careless ones. A claim has the bounds of the last step that
// has ended.
#pragma once

#include <functional>

#include "fixpoint.hpp"
#include "refusals.hpp"

namespace heapsum::closure {

class Widening {
 public:
  /// The fixpoint has just explored its first bounds.
  Widening(const Bench& bench, Record& record, Fixpoint& fixpoint, const Refusals& refusals)
      : bench_(bench),
        record_(record),
        fixpoint_(fixpoint),
        refusals_(refusals),
        done_{.last_of_size = fixpoint.work_alone()} {}

  /// Returns what `so_far` gave at the widest bounds at which the search has ended without an obstacle, or nothing if it has to
  /// start again.
  std::optional<Evidence> widened(const std::function<Evidence()>& so_far);

 private:
  struct Step {
    enum Kind : std::uint8_t { size, handles, careless } kind;
    enum class Aim : std::uint8_t {
      coverage,   // some code has not run, or no call has seen a write
      claim,      // the smaller bound catches up
      spare_work  // the search has been cheap
    } aim;
  };
  /// The work of the steps so far.
  struct Shares {
    task::Work of_size = 0, of_handles = 0, of_careless = 0;
    task::Work last_of_size = 0;
    task::Work in_vain = 0;                 // on the sizes above the next
    std::uint32_t useful_size = kNodes;     // the largest at which code has run for the first time
    bool has_grown_for_spare_work = false;  // the smaller bound then follows
  };

  [[nodiscard]] std::optional<Step> next_step() const;
  /// Returns whether the step has ended.
  bool take(Step step, Frontier::Scope scope);
  void keep_failing_states(Evidence& ended) const;
  [[nodiscard]] bool has_unreached_lines() const;
  [[nodiscard]] bool needs_careless_states() const;

  const Bench& bench_;
  Record& record_;
  Fixpoint& fixpoint_;
  const Refusals& refusals_;
  const Findings& findings_ = record_.findings;
  Shares done_;
};

}  // namespace heapsum::closure
