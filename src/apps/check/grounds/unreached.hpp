// SPDX-License-Identifier: Apache-2.0
// The user's Java lines that no explored path reached. A wrong model or assumption mostly shows as such a line.
//
// Paths record their decisions and not their lines, so a line counts as reached unless the decisions rule that out.
#pragma once

#include <cstdint>
#include <set>
#include <utility>
#include <vector>

#include <heapsum/java/view.hpp>
#include <heapsum/programs/target.hpp>
#include <heapsum/report/check.hpp>
#include <heapsum/semantics/config.hpp>

namespace heapsum::check {

class TakenBranches {
 public:
  explicit TakenBranches(const syntax::Program& program) : program_(program) {}

  void note(const semantics::Event& event);
  /// Looks at the entry, and at the methods in which a path has branched. Leaves out contracts and code that can only throw.
  [[nodiscard]] std::vector<report::UnreachedLines> unreached(const programs::Target& target,
                                                              const java::JavaView& view) const;

 private:
  [[nodiscard]] bool is_taken(syntax::ExprId branch, bool side) const;
  [[nodiscard]] std::vector<syntax::ExprId> entered_from(syntax::ExprId at) const;

  const syntax::Program& program_;
  std::vector<bool> sides_{};  // two for each expression
  std::set<std::pair<syntax::ExprId, std::uint32_t>> handlers_{};
  bool has_run_time_error_ = false;  // no decision tells which handler catches one
};

}  // namespace heapsum::check
