// SPDX-License-Identifier: Apache-2.0
// The parts of a lowered method, for those who ask which of them no path has reached.
#pragma once

#include <algorithm>
#include <set>
#include <vector>

#include <heapsum/syntax/ast.hpp>

namespace heapsum::closure {

using syntax::ExprId;

/// Returns the expressions to which `next` leads from `root`, in any number of steps.
std::set<ExprId> closure_of(ExprId root, const auto& next) {
  std::set<ExprId> all;
  for (std::vector<ExprId> waiting{root}; !waiting.empty();) {
    const ExprId at = waiting.back();
    waiting.pop_back();
    if (all.insert(at).second) std::ranges::copy(next(at), std::back_inserter(waiting));
  }
  return all;
}

/// Returns the parts of the expression, without the blocks from which each way leads to a throw.
std::vector<ExprId> returning_parts(const syntax::Program& program, ExprId at);

}  // namespace heapsum::closure
