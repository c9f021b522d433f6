// SPDX-License-Identifier: Apache-2.0
// Java's assert statements in a lowered program. Each is a branch to a block with (assert false) and an unreachable throw,
// so a path on which the assertion holds never evaluates the (assert false) itself.
#pragma once

#include <map>
#include <set>
#include <vector>

#include <heapsum/apps/check/sites.hpp>

namespace heapsum::check {

class Assertions {
 public:
  explicit Assertions(const syntax::Program& program);

  /// Returns the assertions whose condition the branch is part of.
  [[nodiscard]] std::vector<Site> tested_by(syntax::ExprId branch) const;
  /// True for the throw that follows an (assert false).
  [[nodiscard]] bool is_unreachable(syntax::ExprId at) const { return unreachable_.contains(at); }

 private:
  void add(const syntax::Program& program, const syntax::Blocks& blocks);

  std::multimap<syntax::ExprId, Site> by_branch_{};
  std::set<syntax::ExprId> unreachable_{};
};

}  // namespace heapsum::check
