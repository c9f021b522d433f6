// SPDX-License-Identifier: Apache-2.0
// Tells whether an input beyond the bounds takes an ended path, that is, makes the same decisions.
//
// A state's flags say only that a bound left something out at some read. The later tests may exclude all of that, as
// `x.next = this` does. Totals, verdicts and theorems rest on the flags; a printed path makes the stronger claim.
#pragma once

#include <memory>
#include <optional>

#include <heapsum/report/findings.hpp>
#include <heapsum/semantics/machine.hpp>
#include <heapsum/task/task.hpp>

namespace heapsum::task {

class DeferredTwin;
class LongerArrays;

class LargerInputs {
 public:
  /// Both must outlive it. The machine makes the states.
  LargerInputs(const Task& task, const semantics::Machine& machine);
  LargerInputs(const LargerInputs&) = delete;
  LargerInputs& operator=(const LargerInputs&) = delete;
  ~LargerInputs();

  /// Names a bound that leaves out an input of the path, or else one for which the solver cannot tell.
  void mark(const semantics::Config& ended, report::PathFinding& path);

 private:
  using Found = std::optional<report::BindingBound>;

  Found bound_of(const semantics::Config& ended);
  Found bound_of_twin(const semantics::Config& ended);
  [[nodiscard]] Found heap_bound_of(const semantics::Config& ended) const;
  [[nodiscard]] Found heap_bound_of(const guard::Trace& trace) const;

  const Task& task_;
  const semantics::Machine& machine_;
  std::shared_ptr<const report::FrontEnd> source_;
  std::unique_ptr<LongerArrays> arrays_;
  std::unique_ptr<DeferredTwin> twin_;
  std::unique_ptr<LargerInputs> of_twin_;
};

/// Gives a further description of a path the mark of the first one.
void set_left_out(report::PathFinding& path, std::optional<report::BindingBound> bound);

}  // namespace heapsum::task
