// SPDX-License-Identifier: Apache-2.0
// --assume-tree is worthless if it contradicts the invariant, as it does where that also walks back along parents.
#pragma once

#include <optional>

#include <heapsum/report/gap.hpp>
#include <heapsum/task/task.hpp>

namespace heapsum::check {

/// Returns a gap unless a brief search finds valid inputs that use each link below each root, and whose numbers of nodes differ by two.
/// Does nothing without that option.
std::optional<report::Gap> doubt_of_tree_shape(const task::Task& task);

}  // namespace heapsum::check
