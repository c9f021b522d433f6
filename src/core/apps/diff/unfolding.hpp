// SPDX-License-Identifier: Apache-2.0
// `diff --invariant unfold`: the paths of an unfolding against those of lazy initialization, which runs the invariant.
//
// The two do not take the same steps, so they are compared by their ends. An input of each lazy path must take exactly one path
// of the unfolding, with the same flow, outcome and result. Each path of the unfolding must have the flow of some lazy path.
#pragma once

#include <heapsum/apps/diff/diff.hpp>

namespace heapsum::diff {

/// Requires: the task is unfolded.
report::DiffFindings compared_with_unfolding(const task::Task& unfolded, const Settings& settings);

}  // namespace heapsum::diff
