// SPDX-License-Identifier: Apache-2.0
// The user's Java lines that no explored path reached. A wrong model or assumption mostly shows as such a line.
//
// Paths record their decisions and not their lines, so a line counts as reached unless the decisions rule that out, or it
// has a call, a division or an array access that no path has checked.
#pragma once

#include <cstdint>
#include <set>
#include <utility>
#include <vector>

#include <heapsum/findings/check.hpp>
#include <heapsum/java/view.hpp>
#include <heapsum/programs/target.hpp>
#include <heapsum/semantics/config.hpp>

namespace heapsum::check {

/// The decision has the result on which the expression fails.
bool is_run_time_error(const syntax::Node& at, const semantics::Event& event);

class TakenBranches {
 public:
  explicit TakenBranches(const syntax::Program& program) : program_(program) {}

  void note(const semantics::Event& event);
  /// Looks at the entry, at lambdas, and at the methods that a path has entered. Leaves out contracts and code that can only throw.
  [[nodiscard]] std::vector<report::UnreachedLines> unreached(const programs::Target& target,
                                                              const java::JavaView& view) const;

 private:
  [[nodiscard]] bool is_taken(syntax::ExprId branch, bool side) const;
  [[nodiscard]] bool is_checked(syntax::ExprId at) const {
    return at.index() < checked_.size() && checked_[at.index()];
  }
  [[nodiscard]] std::vector<syntax::ExprId> entered_from(syntax::ExprId at) const;

  const syntax::Program& program_;
  std::vector<bool> sides_{};    // two for each expression
  std::vector<bool> checked_{};  // by expression: a path has recorded a decision there
  std::set<std::pair<syntax::ExprId, std::uint32_t>> handlers_{};
  bool has_run_time_error_ = false;  // no decision tells which handler catches one
};

}  // namespace heapsum::check
