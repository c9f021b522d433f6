// SPDX-License-Identifier: Apache-2.0
// The expressions that a cut path has evaluated. Its input would run on beyond the cut, so the concrete run gets the path's bounds
// and its number of steps.
#pragma once

#include <set>

#include <heapsum/task/desk.hpp>

namespace heapsum::view {

class CutPaths {
 public:
  explicit CutPaths(const task::Task& task);

  std::set<syntax::ExprId> evaluated(const semantics::Config& cut,
                                     const semantics::InputHeap& input);

 private:
  task::Task concrete_;
  task::Desk desk_;
};

}  // namespace heapsum::view
