// SPDX-License-Identifier: Apache-2.0
// What bounds left out, by induction on loops and calls.
#pragma once

#include <cstdint>
#include <set>

#include <heapsum/apps/check/sites.hpp>
#include <heapsum/findings/check.hpp>
#include <heapsum/task/task.hpp>
#include <heapsum/verdict/evidence.hpp>

#include "proof_work.hpp"

namespace heapsum::check {

struct BeyondBounds {
  std::set<Site>
      open{};  // where a run may still fail, of all that may; where nothing is shown, none
  report::Induction report{};
  bool may_overflow = false;  // the stack of Java
  ProofLimit limit = ProofLimit::none;
  std::optional<verdict::Proved> on_trees{};  // keeping/on_trees.hpp; none: it was not tried
};

/// Where the program has a loop or a recursion, a part of the time is for induction.
void leave_time_for_induction(const syntax::Program& program, explore::Budget& budget);

/// A brief try of induction or of free lengths has this part of the work.
inline constexpr std::uint64_t kPartForBriefInduction = 10;

/// What is shown whatever the bounds are.
BeyondBounds beyond_bounds(const task::Task& task, std::uint32_t rounds, Effort effort);

}  // namespace heapsum::check
