// SPDX-License-Identifier: Apache-2.0
// Other bounds than the given ones: higher where they left something out, lower where the time was not enough.
#pragma once

#include <heapsum/report/check.hpp>
#include <heapsum/task/settings.hpp>

namespace heapsum::check {

/// All as low as is of use, or as they are where that is lower. False: none was higher.
bool make_low(task::Limits& limits);

/// Raises those that left something out, from what they were in the `last` round. False: none of them can be.
bool raise(const task::BoundKinds& raised, const task::BoundKinds& left_out_by,
           const report::Options& last, task::Limits& limits);

}  // namespace heapsum::check
