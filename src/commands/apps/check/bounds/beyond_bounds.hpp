// SPDX-License-Identifier: Apache-2.0
// What bounds left out, by induction on loops and calls.
#pragma once

#include <cstdint>
#include <set>

#include <heapsum/apps/check/sites.hpp>
#include <heapsum/findings/check.hpp>
#include <heapsum/task/task.hpp>
#include <heapsum/verdict/evidence.hpp>

#include "attempt/checked_method.hpp"
#include "proof_work.hpp"

namespace heapsum::check {

/// Where the program has a loop or a recursion, a part of the time is for induction.
void leave_time_for_induction(const syntax::Program& program, explore::Budget& budget);

/// A brief try of induction or of free lengths has this part of the work.
inline constexpr std::uint64_t kPartForBriefInduction = 10;

struct InductionWish {
  std::uint32_t rounds = 0;
  bool keeps_by_effects = false;  // the method is known to keep the invariants of --keeps
};

/// What is shown whatever the bounds are.
BeyondBounds beyond_bounds(const task::Task& task, InductionWish wish, Effort effort);

}  // namespace heapsum::check
