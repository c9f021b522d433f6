// SPDX-License-Identifier: Apache-2.0
// Follows all paths of one call, step by step.
#pragma once

#include <set>
#include <vector>

#include "coverage.hpp"
#include "opaque.hpp"

namespace heapsum::closure {

class Paths {
 public:
  explicit Paths(World& world) : world_(world) {}

  /// Returns the paths of an item of the menu. Each has returned, has thrown, or has an obstacle.
  std::vector<Run> of_call(Run from, ExprId item, std::vector<Value> operands);
  /// The run has thrown. `is_users` of the frames is left to the caller.
  report::Cause cause_of(const Run& run);
  [[nodiscard]] const CodeCoverage& coverage() const { return coverage_; }
  CodeCoverage& coverage() { return coverage_; }
  OpaqueSteps& opaque() { return opaque_; }
  [[nodiscard]] const OpaqueSteps& opaque() const { return opaque_; }
  /// A path was left out because it allocates more than kChosenLength elements.
  [[nodiscard]] bool has_cut_lengths() const { return has_cut_lengths_; }
  /// Such a path admitted no length that small, so it took its least one.
  [[nodiscard]] bool has_raised_lengths() const { return has_raised_lengths_; }

 private:
  void step(Run& run);
  bool choose_length(Run& run, const Value& value);
  void note_allocation(Run& run, ClassId of);
  void note_expression(Run& run, ExprId at);
  void note_throw(Run& run, const semantics::Thrown& thrown);
  void judge_end(Run& run);

  World& world_;
  std::vector<Run> pending_{};
  std::vector<semantics::Config> forks_{};
  OpaqueSteps opaque_{world_, pending_};
  CodeCoverage coverage_{world_};
  bool has_cut_lengths_ = false, has_raised_lengths_ = false;
};

}  // namespace heapsum::closure
