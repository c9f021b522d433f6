// SPDX-License-Identifier: Apache-2.0
// The paths of one search that say something about --keeps, beside those that fail.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include <heapsum/report/gap.hpp>
#include <heapsum/task/desk.hpp>

namespace heapsum::check {

class KeptPaths {
 public:
  using Paths = std::vector<semantics::Config>;

  explicit KeptPaths(const task::Task& task) : task_(task), program_(task.program()) {}

  void see(const semantics::Config& ended);

  /// Paths on which an asserted invariant has reached its limit, by the assertion; some of each.
  [[nodiscard]] const std::map<syntax::ExprId, Paths>& endless() const { return endless_; }
  /// Returns the inputs of all paths that end at this throw; nothing if they are many, or one is not found.
  [[nodiscard]] std::optional<std::vector<semantics::InputHeap>> inputs_of_throw(
      task::Desk& desk, syntax::ExprId at) const;

  /// Adds to the gaps of the search, and puts those first that leave out the smallest inputs.
  void amend(task::Desk& desk, std::vector<report::Gap>& gaps) const;

  [[nodiscard]] bool has_valid_input(const explore::Result& result) const;
  /// Returns a sentence on a small valid input that --unwind has cut, or an empty string.
  [[nodiscard]] std::string uncovered(task::Desk& desk) const;

 private:
  const task::Task& task_;
  const syntax::Program& program_;
  std::map<syntax::ExprId, Paths> endless_, throws_;
  Paths cut_, cut_in_fallback_;
  bool has_entered_method_ = false;
};

}  // namespace heapsum::check
