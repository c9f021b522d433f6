// SPDX-License-Identifier: Apache-2.0
// A paused depth-first search, as plain data: it needs little memory, and any rank or a checkpoint can hold it.
//
// It has the path to the state at which the search stopped, and the ended paths that showed something new. A search that resumes
// follows only these again, and then goes on. So it comes to the findings and path counts of a search without a pause.
#pragma once

#include <cstdint>
#include <vector>

#include <heapsum/task/work.hpp>

namespace heapsum::task {

struct Bookmark {
  /// A successor of a fork.
  struct Node {
    std::uint32_t depth = 0, successor = 0;
    std::uint32_t siblings = 0, events = 0;  // a search that finds other numbers skips nothing
    std::uint64_t alike = 0;                 // skipped paths that ended as this one does
  };

  std::vector<Node> nodes{};  // in preorder; the search goes on at the last
  std::vector<std::uint64_t>
      subject{};  // the program's size and the bounds; no other search uses it
  Work work = 0;  // up to the pause
};

}  // namespace heapsum::task
