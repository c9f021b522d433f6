// SPDX-License-Identifier: Apache-2.0
// A series of sampled walks (bisim/sampling.hpp). Its result depends on the seed and on the limit on work.
#pragma once

#include "lock_step.hpp"

namespace heapsum::diff {

struct Sampling {
  std::uint64_t paths = 0, seed = 0;
  std::optional<task::Work> work{};  // of all walks
  OnPairs on_progress{};
};

/// Walks until so many paths have ended, one disagrees, a limit is reached, or most walks have been given up. Each side that is not
/// lazy is compared with lazy, so the sides of a disagreement may be others than the given ones.
Deepest sampled(const Sides& sides, const Sampling& how);
/// The same, but it halves k for as long as samples still disagree.
Deepest sampled_and_shrunk(const Sides& sides, const Sampling& how);

/// The policies are related on samples if all wanted paths have ended.
report::DiffFindings findings_of_samples(const Deepest& found, std::uint64_t wanted);

/// The work of sampling, unless the user asks for more.
inline constexpr task::Work kWorkOfSampling = 3'000'000;

}  // namespace heapsum::diff
