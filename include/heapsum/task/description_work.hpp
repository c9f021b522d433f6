// SPDX-License-Identifier: Apache-2.0
// The work of describing a path, by the size of the description. A hook that describes paths charges it to the task's budget.
#pragma once

#include <heapsum/report/findings.hpp>
#include <heapsum/task/work.hpp>

namespace heapsum::task {

Work work_of_description(const report::HeapPicture& heap);
/// Includes the path's heap.
Work work_of_description(const report::PathFinding& path);

}  // namespace heapsum::task
