// SPDX-License-Identifier: Apache-2.0
#include "faults.hpp"

#include <algorithm>

#include <heapsum/blame/cause.hpp>
#include <heapsum/blame/failed_runs.hpp>
#include <heapsum/callers/judge.hpp>

namespace heapsum::testgen {

/// The input may have a null that the path does not need, so one counts only if the failing operand can come from it.
Fault Faults::of(const programs::Target& target, const Test& test) const {
  constexpr std::uint64_t kMostSteps = 10'000'000;
  const report::JavaView view(target.program, target.java.value());
  report::Defect defect{};
  explore::run_concretely(target.program, test.input, kMostSteps,
                          [&](const semantics::Config& end) {
                            defect.cause = blame::cause_of(view, view.names(), test.input, end);
                          });
  if (!defect.cause) return Fault::of_program;
  for (report::Cause::Frame& frame : defect.cause->stack)
    frame.is_users &= !is_library(frame.owner);
  const analysis::Parameters sources = labeller_.parameters_behind(*defect.cause);
  std::erase_if(defect.cause->null_arguments,
                [&](std::size_t n) { return n < sources.size() && !sources[n]; });
  return of(std::move(defect), false);
}

Fault Faults::of(const calls::Sequence& sequence, const jvm::TestRun& run) const {
  report::Defect defect = blame::defect_of({.exception = run.exception, .stack = run.stack},
                                           labeller_, std::bind_front(&Faults::is_library, this));
  defect.cause->filled_fields.emplace();  // nothing shows that the calls have set a field
  defect.scenario.calls = calls::calls_in(sequence, calls::statements_run(sequence, run), run);
  const bool passes_null = sequence.wish.has_null && callers::passes_null(defect.scenario.calls);
  return of(std::move(defect), passes_null);
}

Fault Faults::of(report::Defect defect, bool passes_null) const {
  labeller_.label(defect);
  if (defect.label == report::Label::rejected_argument) return Fault::refused_call;
  const bool is_of_null = defect.cause.value().thrown == "java/lang/NullPointerException" &&
                          (passes_null || defect.label == report::Label::null_argument);
  return is_of_null ? Fault::null_argument : Fault::of_program;
}

}  // namespace heapsum::testgen
